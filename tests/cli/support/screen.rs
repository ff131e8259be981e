//! A terminal of 24 rows and 80 columns for programs that fill it.

use std::time::{Duration, Instant};

use rustix::process::{Signal, kill_process_group};
use rustix::termios::{LocalModes, Winsize, tcgetattr, tcsetwinsize};

use super::process::TIMEOUT;
use super::program::Program;
use super::terminal::Terminal;
use super::wait_for;

/// What a person sees of a program in a terminal.
pub(crate) struct Screen {
    terminal: Terminal,
    content: vt100::Parser,
}

impl Screen {
    pub(crate) fn start(program: Program) -> Self {
        Self::with_size(program, 24, 80)
    }

    pub(crate) fn with_size(program: Program, rows: u16, columns: u16) -> Self {
        Self {
            terminal: Terminal::start(program.with_size(rows.into(), columns.into())),
            content: emulator(rows, columns),
        }
    }

    fn update(&mut self) {
        self.content.process(&self.terminal.take_output());
    }

    /// Waits until the screen has this text; returns all of it.
    pub(crate) fn wait_for(&mut self, text: &str) -> String {
        self.wait_until(&format!("{text:?}"), |shown| shown.contains(text))
    }

    /// Waits until the text of the screen meets the condition; returns that text.
    pub(crate) fn wait_until(&mut self, name: &str, condition: impl Fn(&str) -> bool) -> String {
        let end = Instant::now() + TIMEOUT;
        loop {
            self.update();
            let shown = self.content.screen().contents();
            if condition(&shown) {
                return shown;
            }
            assert!(Instant::now() < end, "no {name} on the screen:\n{shown}");
            std::thread::sleep(Duration::from_millis(20));
        }
    }

    /// Waits until the screen does not have this text any more.
    pub(crate) fn wait_for_loss(&mut self, text: &str) {
        let screen = std::cell::RefCell::new(self);
        wait_for(&format!("a screen without {text}"), || {
            let mut screen = screen.borrow_mut();
            screen.update();
            !screen.content.screen().contents().contains(text)
        });
    }

    /// The colour of the first character of this text.
    pub(crate) fn color_of(&mut self, text: &str) -> vt100::Color {
        self.wait_for(text);
        let screen = self.content.screen();
        let mut rows = screen.rows(0, screen.size().1.get()).zip(0..);
        let place =
            |(line, row): (String, u16)| Some((row, line[..line.find(text)?].chars().count()));
        let (row, column) = rows.find_map(place).unwrap();
        screen.cell(row, column as u16).unwrap().fgcolor()
    }

    /// Whether the program receives the mouse.
    pub(crate) fn has_mouse(&self) -> bool {
        self.content.screen().mouse_protocol_mode() != vt100::MouseProtocolMode::None
    }

    /// Writes on the screen, as another program could.
    pub(crate) fn overwrite(&mut self, text: &str) {
        self.content.process(text.as_bytes());
    }

    pub(crate) fn press(&mut self, keys: &str) {
        self.terminal.type_text(keys);
    }

    pub(crate) fn press_control(&mut self, key: char) {
        self.terminal.press_control(key);
    }

    pub(crate) fn resize(&mut self, rows: u16, columns: u16) {
        self.content.screen_mut().set_size(rows.try_into().unwrap(), columns.try_into().unwrap());
        self.set_size(rows, columns);
    }

    /// Changes the size only for the program, since the parser fails with the smallest sizes. Waits
    /// until the program reacts to a key: crossterm leaves keys that arrive together with a new
    /// size unread until the next key, and a redraw can show the size before crossterm has seen it.
    pub(crate) fn resize_terminal(&mut self, rows: u16, columns: u16) {
        const CLEAR: &str = "\x1b[2J";
        self.set_size(rows, columns);
        self.terminal.wait_for(CLEAR);
        let terminal = std::cell::RefCell::new(&mut self.terminal);
        wait_for("a reaction to Ctrl-L", || {
            let mut terminal = terminal.borrow_mut();
            terminal.press_control('l');
            String::from_utf8_lossy(&terminal.take_output()).contains(CLEAR)
        });
    }

    fn set_size(&self, rows: u16, columns: u16) {
        let size = Winsize { ws_row: rows, ws_col: columns, ws_xpixel: 0, ws_ypixel: 0 };
        tcsetwinsize(self.terminal.file(), size).unwrap();
    }

    /// Whether the terminal has its usual content, its cursor and its line mode.
    pub(crate) fn is_restored(&mut self) -> bool {
        self.update();
        let screen = self.content.screen();
        let modes = tcgetattr(self.terminal.file()).unwrap().local_modes;
        !screen.alternate_screen() && !screen.hide_cursor() && modes.contains(LocalModes::ICANON)
    }

    /// Sends a signal to the program.
    pub(crate) fn signal(&self, number: Signal) {
        kill_process_group(self.terminal.foreground(), number).unwrap();
    }

    /// Waits for the program's end; returns its exit code as a shell reports it.
    pub(crate) fn end(mut self) -> i32 {
        let (rest, code) = self.terminal.end();
        self.content.process(rest.as_bytes());
        let screen = self.content.screen();
        assert!(!screen.alternate_screen() && !screen.hide_cursor());
        assert_eq!(screen.mouse_protocol_mode(), vt100::MouseProtocolMode::None);
        code
    }
}

/// A terminal emulator without a scrollback.
pub(crate) fn emulator(rows: u16, columns: u16) -> vt100::Parser {
    vt100::Parser::new(rows.try_into().unwrap(), columns.try_into().unwrap(), 0)
}
