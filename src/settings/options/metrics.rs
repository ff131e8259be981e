use clap::Args;
use etcdtool_client::{Endpoint, Result};

/// Where the members serve their metrics.
#[derive(Args, Clone, Debug)]
pub struct MetricsOptions {
    /// Comma-separated metrics URLs, if different from the client URLs
    #[arg(long, value_name = "URL", value_delimiter = ',')]
    metrics_url: Vec<String>,
}

impl MetricsOptions {
    /// Empty if the metrics are at the client URLs.
    pub fn endpoints(&self) -> Result<Vec<Endpoint>> {
        self.metrics_url.iter().map(|url| Endpoint::parse(url, false)).collect()
    }
}
