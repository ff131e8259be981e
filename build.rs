//! Links unoptimised programs at a fixed address, because each start would otherwise relocate
//! 290,000 addresses. That speeds up the tests, which start the program more than 10,000 times, and
//! the short commands of the profile `quick`, for which Cargo also sets `PROFILE` to `debug`.

use std::env;

fn main() {
    println!("cargo::rerun-if-changed=build.rs");
    let is = |name, value| env::var(name).is_ok_and(|actual| actual == value);
    if is("PROFILE", "debug")
        && is("CARGO_CFG_TARGET_OS", "linux")
        && is("CARGO_CFG_TARGET_ENV", "gnu")
    {
        println!("cargo::rustc-link-arg-bins=-no-pie");
    }
}
