//! A full-screen view. The terminal is always restored, even after a panic.

use std::io::{self, IsTerminal, Stdout, Write};
use std::mem::ManuallyDrop;
use std::time::Duration;

use crossterm::event::{
    DisableBracketedPaste, DisableMouseCapture, EnableBracketedPaste, EnableMouseCapture, Event,
    EventStream, KeyCode, KeyEvent, KeyEventKind, KeyModifiers, MouseEvent,
};
use etcdtool_client::base::process::{JobControl, Signal, Signals};
use etcdtool_client::base::{Outcome, printable};
use etcdtool_client::{Error, Result};
use futures_util::StreamExt;
use ratatui::backend::CrosstermBackend;
use ratatui::crossterm::cursor::Show;
use ratatui::crossterm::execute;
use ratatui::crossterm::terminal::{
    EnterAlternateScreen, LeaveAlternateScreen, disable_raw_mode, enable_raw_mode,
};
use ratatui::layout::{Position, Rect, Size};
use ratatui::{Frame, Terminal};

use crate::settings::context::Context;

const CHECK_INTERVAL: Duration = Duration::from_secs(2);

/// The result of work that has borrowed the terminal. The view shows its error, and carries on.
pub(crate) type WorkResult<T> = Result<T>;

pub(crate) struct Screen {
    /// Never dropped, because that panics if the terminal is gone. [`leave`] restores the cursor.
    terminal: ManuallyDrop<Terminal<CrosstermBackend<Stdout>>>,
    /// The input events; `None` while another program uses the terminal.
    keyboard: Option<EventStream>,
    signals: Signals,
    jobs: JobControl,
    has_mouse: bool,
}

/// What happened at the terminal.
#[derive(Clone, Debug)]
pub(crate) enum Input {
    Key(KeyEvent),
    /// Pasted text, which must never be treated as key presses.
    Paste(String),
    /// A mouse event. These arrive only after [`Screen::use_mouse`].
    Mouse(MouseEvent),
    /// Ctrl-Z: the caller calls [`Screen::stop`].
    Stop,
    /// The screen must be redrawn, for example after a resize or Ctrl-L.
    Draw,
    /// Ctrl-C, a signal, or a terminal that is gone.
    End(Outcome),
}

impl Screen {
    pub(crate) fn open() -> Result<Self> {
        let signals = Signals::for_command()?;
        let jobs = JobControl::listen().map_err(failed)?;
        let print_panic = std::panic::take_hook();
        std::panic::set_hook(Box::new(move |panic| {
            let _ = leave();
            print_panic(panic);
        }));
        let terminal = Terminal::new(CrosstermBackend::new(io::stdout())).map_err(failed)?;
        let terminal = ManuallyDrop::new(terminal);
        let mut screen = Self { terminal, keyboard: None, signals, jobs, has_mouse: false };
        screen.resume()?;
        Ok(screen)
    }

    /// Waits for the next input. Cancel-safe.
    pub(crate) async fn next(&mut self) -> Result<Input> {
        let event = async {
            match &mut self.keyboard {
                Some(keyboard) => keyboard.next().await,
                None => std::future::pending().await,
            }
        };
        let event = tokio::select! {
            signal = self.signals.next() => return Ok(end(signal)),
            () = self.jobs.continued() => {
                self.resume()?;
                return Ok(Input::Draw);
            }
            event = event => event,
            () = closed() => return Ok(end(Signal::Hangup)),
        };

        Ok(match event {
            Some(Ok(Event::Key(key))) if key.kind != KeyEventKind::Release => {
                let has_control = key.modifiers.contains(KeyModifiers::CONTROL);
                match key.code {
                    KeyCode::Char('c') if has_control => end(Signal::Interrupt),
                    KeyCode::Char('z') if has_control => Input::Stop,
                    KeyCode::Char('l') if key.modifiers == KeyModifiers::CONTROL => {
                        self.clear()?;
                        Input::Draw
                    }
                    // Some terminals send Backspace as Ctrl-H.
                    KeyCode::Char('h') if key.modifiers == KeyModifiers::CONTROL => {
                        Input::Key(KeyCode::Backspace.into())
                    }
                    _ => Input::Key(key),
                }
            }
            Some(Ok(Event::Paste(text))) => Input::Paste(text),
            Some(Ok(Event::Mouse(mouse))) => Input::Mouse(mouse),
            Some(Ok(_)) => Input::Draw,
            Some(Err(error)) => return Err(failed(error)),
            None => Input::End(Outcome::DONE),
        })
    }

    /// Turns mouse capture on or off. While it is off, the terminal uses the mouse to select text.
    pub(crate) fn use_mouse(&mut self, has_mouse: bool) {
        if self.has_mouse != has_mouse {
            self.has_mouse = has_mouse;
            capture_mouse(has_mouse);
        }
    }

    /// Stops the process as Ctrl-Z does, and returns when it runs again.
    pub(crate) async fn stop(&mut self) -> Result<()> {
        self.pause()?;
        self.jobs.stop().await;
        self.resume()
    }

    /// Lets another program use the terminal. `work` handles the signals meanwhile. A signal other
    /// than Ctrl-C makes this function fail, which ends the view.
    pub(crate) async fn lend<T>(
        &mut self,
        work: impl AsyncFnOnce(&mut Signals) -> Result<T>,
    ) -> Result<WorkResult<T>> {
        self.pause()?;
        let interrupt = Signal::Interrupt.exit_code();
        match work(&mut self.signals).await {
            Err(error) if error.signal_code().is_some_and(|code| code != interrupt) => Err(error),
            done => self.resume().map(|()| done),
        }
    }

    /// Restores the terminal, and stops reading the keyboard until [`Screen::resume`].
    fn pause(&mut self) -> Result<()> {
        self.keyboard = None;
        leave().map_err(failed)
    }

    /// Sets up the terminal, also after another program has changed it.
    fn resume(&mut self) -> Result<()> {
        let set_up = || {
            disable_raw_mode()?;
            enable_raw_mode()?;
            execute!(io::stdout(), EnterAlternateScreen)
        };
        set_up().map_err(failed)?;
        // Ignore a failure, because old Windows consoles have no bracketed paste.
        let _ = execute!(io::stdout(), EnableBracketedPaste);
        if self.has_mouse {
            capture_mouse(true);
        }
        self.keyboard.get_or_insert_default();
        self.clear()
    }

    /// Clears the screen, so that the next frame is drawn in full.
    fn clear(&mut self) -> Result<()> {
        // Use `resize`, because ratatui's `clear` would wait for the cursor position, which the
        // keyboard thread consumes.
        let area = Rect::from((Position::ORIGIN, self.size()?));
        self.terminal.resize(area).map_err(failed)
    }

    pub(crate) fn size(&self) -> Result<Size> {
        self.terminal.size().map_err(failed)
    }

    pub(crate) fn draw(&mut self, draw: impl FnOnce(&mut Frame<'_>)) -> Result<()> {
        self.terminal.draw(draw).map(drop).map_err(failed)
    }

    /// Sends a control sequence that draws nothing.
    pub(crate) fn send(&mut self, sequence: &str) -> Result<()> {
        let mut out = io::stdout();
        let sent = out.write_all(sequence.as_bytes());
        sent.and_then(|()| out.flush()).map_err(failed)
    }
}

impl Drop for Screen {
    fn drop(&mut self) {
        // Ignore a failure, because nothing can be done if the terminal is gone.
        let _ = leave();
    }
}

/// The context, if there is one, and the endpoints.
pub(crate) fn cluster_name(cx: &Context) -> String {
    let endpoints = cx.connection().endpoint_list();
    let name = match &cx.settings().contexts.chosen {
        Some(context) => format!("context {context}  {endpoints}"),
        None => endpoints,
    };
    printable(name.as_bytes()).into_owned()
}

fn capture_mouse(is_captured: bool) {
    // Ignore a failure, because everything works without a mouse.
    let _ = if is_captured {
        execute!(io::stdout(), EnableMouseCapture)
    } else {
        execute!(io::stdout(), DisableMouseCapture)
    };
}

fn leave() -> io::Result<()> {
    capture_mouse(false);
    let _ = execute!(io::stdout(), DisableBracketedPaste);
    let is_cooked = disable_raw_mode();
    execute!(io::stdout(), Show, LeaveAlternateScreen)?;
    is_cooked
}

/// Returns once the terminal is gone. Without this check, a process that ignores SIGHUP would read
/// from it forever.
async fn closed() {
    while io::stdin().is_terminal() {
        tokio::time::sleep(CHECK_INTERVAL).await;
    }
}

fn end(signal: Signal) -> Input {
    Input::End(Outcome::exit_code(signal.exit_code()))
}

fn failed(error: io::Error) -> Error {
    Error::failed("the terminal cannot be used").local_cause(error.to_string())
}
