# A formula for Homebrew. `make packages` fills in the version and the checksums.
class Etcdtool < Formula
  desc "Command-line tool for etcd clusters"
  homepage "@HOMEPAGE@"
  version "@VERSION@"
  license any_of: ["MIT", "Apache-2.0"]

  on_macos do
    on_arm do
      url "@RELEASE_URL@/etcdtool-@VERSION@-aarch64-darwin.tar.gz"
      sha256 "@SHA256:aarch64-darwin@"
    end
    on_intel do
      url "@RELEASE_URL@/etcdtool-@VERSION@-x86_64-darwin.tar.gz"
      sha256 "@SHA256:x86_64-darwin@"
    end
  end

  on_linux do
    on_arm do
      url "@RELEASE_URL@/etcdtool-@VERSION@-aarch64-linux.tar.gz"
      sha256 "@SHA256:aarch64-linux@"
    end
    on_intel do
      url "@RELEASE_URL@/etcdtool-@VERSION@-x86_64-linux.tar.gz"
      sha256 "@SHA256:x86_64-linux@"
    end
  end

  def install
    bin.install "etcdtool"
    man1.install Dir["man/*.1"]
    bash_completion.install "completions/etcdtool.bash" => "etcdtool"
    zsh_completion.install "completions/_etcdtool"
    fish_completion.install "completions/etcdtool.fish"
  end

  test do
    assert_match version.to_s, shell_output("#{bin}/etcdtool --version")
  end
end
