//! `diagnose`: each incident is made on real members. `make test-incidents` runs the tests that take long.

mod slow;
mod start;
