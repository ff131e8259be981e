//! The repository itself: its layers, its scripts, its generated files and its fuzz targets.

mod architecture;
mod fuzz;
mod generated;
mod scripts;
