//! Keeps the process alive when a mapped page can't be read, because the file was truncated or the
//! disk failed.

#![allow(unsafe_code, reason = "signal handlers need it")]

use std::mem::zeroed;
use std::ops::Range;
use std::ptr::null_mut;
use std::sync::Once;
use std::sync::atomic::{AtomicUsize, Ordering};

use libc::{c_int, c_void, siginfo_t};

/// The address of the last page that could not be read; 0 if there was none.
static FAULT: AtomicUsize = AtomicUsize::new(0);
static PAGE_SIZE: AtomicUsize = AtomicUsize::new(0);

/// Installs a SIGBUS handler, so that an unreadable page of a [`MappedFile`](crate::MappedFile)
/// reads as zeros instead of killing the process.
///
/// The handler replaces an earlier one, and puts zeros over a fault in any mapping of the process.
/// So only a program should call this, not a library.
pub fn install_fault_handler() {
    static INSTALLED: Once = Once::new();
    INSTALLED.call_once(|| {
        // SAFETY: `sysconf` has no preconditions. The handler calls only signal-safe functions, and
        // `sigaction` gets initialised memory.
        unsafe {
            let size = libc::sysconf(libc::_SC_PAGESIZE);
            PAGE_SIZE.store(size.try_into().unwrap_or(0), Ordering::Relaxed);
            let mut action: libc::sigaction = zeroed();
            action.sa_sigaction = on_fault as *const () as usize;
            action.sa_flags = libc::SA_SIGINFO | libc::SA_ONSTACK;
            libc::sigaction(libc::SIGBUS, &raw const action, null_mut());
        }
    });
}

/// Clears a stale fault, because an earlier map may have used the same addresses.
pub(crate) fn forget_fault(map: Range<*const u8>) {
    if has_fault(map) {
        FAULT.store(0, Ordering::Relaxed);
    }
}

/// Whether a page of the map could not be read.
pub(crate) fn has_fault(map: Range<*const u8>) -> bool {
    let fault = FAULT.load(Ordering::Relaxed);
    (map.start.addr()..map.end.addr()).contains(&fault)
}

/// The SIGBUS handler. Maps zeros over the unreadable page, as systemd does. A SIGBUS with any
/// other cause kills the process.
extern "C" fn on_fault(_: c_int, info: *mut siginfo_t, _: *mut c_void) {
    let size = PAGE_SIZE.load(Ordering::Relaxed);
    // SAFETY: The kernel passes a valid `info`. If it names an address, reading there has failed,
    // so nothing else is mapped there that could be lost. `mmap`, `sigaction` and atomic numbers
    // can be used in signal handlers.
    unsafe {
        let address = (*info).si_addr().addr();
        if (*info).si_code == libc::BUS_ADRERR && address != 0 && size != 0 {
            let page = address - address % size;
            FAULT.store(page, Ordering::Relaxed);
            let flags = libc::MAP_PRIVATE | libc::MAP_ANONYMOUS | libc::MAP_FIXED;
            let page_start = std::ptr::without_provenance_mut(page);
            if libc::mmap(page_start, size, libc::PROT_READ, flags, -1, 0) != libc::MAP_FAILED {
                return;
            }
        }
        let mut default: libc::sigaction = zeroed();
        default.sa_sigaction = libc::SIG_DFL;
        libc::sigaction(libc::SIGBUS, &raw const default, null_mut());
        if (*info).si_code != libc::BUS_ADRERR {
            // Raise the signal again: another process sent it, so it would not recur when the
            // handler returns.
            libc::raise(libc::SIGBUS);
        }
    }
}
