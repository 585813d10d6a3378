//! Web workers. They share the compiled main module; the inventory module loads with the first
//! file.
//!
//! Short requests go through [`ask`] to one worker, which handles them in order and caches the last
//! plan. Longer requests go to a pool (see [`turns`]).
//!
//! If no worker ever starts, requests run on the UI thread. Otherwise, a failed worker is restarted
//! once with its pending requests. If it fails again, they are dropped, and the next request starts
//! a new worker. They never fall back to the UI thread then, because a request that crashes a
//! worker would also crash the app.

mod turns;

use std::cell::{Cell, RefCell};
use std::marker::PhantomData;
use std::rc::Rc;

use gloo_timers::callback::Timeout;
use headroom::model::Plan;
use js_sys::{Array, Function, Promise, Uint8Array};
use wasm_bindgen::prelude::Closure;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::{MessageEvent, WorkerOptions, WorkerType};

use crate::ask::{Ask, Listed, Module, Plans, decode, encode};

pub use turns::{Alone, ask_alone, ask_aside, ask_each, prepare_each};

/// Milliseconds after which a worker that has not begun is given up, if none ever has: another one
/// is only slow, and the page must not stand still for its question.
const PATIENCE: u32 = 10_000;

/// What workers are made of.
#[derive(Debug)]
pub struct Modules {
    /// The page's module, compiled.
    pub module: JsValue,
    /// The script of workers that answer questions about plans with it.
    pub worker_url: String,
    /// The script of workers that read inventories, with a module of their own.
    pub inventory_url: String,
    /// What workers call with a question, for the page to call where there are none.
    pub answer: Function,
}

thread_local! {
    static HOME: RefCell<Option<Modules>> = const { RefCell::new(None) };
    /// Whether any worker has ever begun that answers about plans, and any that reads files: one script may arrive
    /// where the other does not.
    static WORKS: Cell<(bool, bool)> = const { Cell::new((false, false)) };
    /// The worker that answers in turn.
    static PROMPT: RefCell<Option<Worker<Plans>>> = const { RefCell::new(None) };
    /// The plan that was sent last, in bytes.
    static SENT: RefCell<Option<(Rc<Plan>, Uint8Array)>> = const { RefCell::new(None) };
}

/// Names what workers are made of.
pub fn use_modules(modules: Modules) {
    HOME.set(Some(modules));
}

/// What is heard of a question.
#[derive(Debug)]
pub enum Heard<T> {
    /// Something that is known before the end.
    Part(T),
    /// The answer; `None`: the worker has failed.
    Answer(Option<T>),
}

/// Asks the worker that answers in turn.
pub fn ask<Q: Ask + Listed<Module = Plans>>(
    question: Q,
    about: Option<&Rc<Plan>>,
    then: impl FnOnce(Option<Q::Answer>) + 'static,
) {
    prompt().ask(question, about, then);
}

/// Starts the worker that answers in turn before there is a question.
pub fn prepare() {
    prompt();
}

fn prompt() -> Worker<Plans> {
    PROMPT.with_borrow_mut(|prompt| match prompt {
        Some(worker) if !worker.has_failed() => worker.clone(),
        _ => prompt.insert(Worker::start()).clone(),
    })
}

/// A worker with one of the modules; when the last handle is dropped it ends, whatever it is doing.
pub struct Worker<M = Plans>(Rc<Running>, PhantomData<M>);

impl<M> Clone for Worker<M> {
    fn clone(&self) -> Worker<M> {
        Worker(self.0.clone(), PhantomData)
    }
}

#[derive(Default)]
struct Running {
    worker: RefCell<Option<web_sys::Worker>>,
    /// Whether it has the module that reads files.
    is_for_files: Cell<bool>,
    /// Whether it has got files: it remembers them from question to question.
    has_files: Cell<bool>,
    /// Whether it has begun: it has its module.
    has_begun: Cell<bool>,
    /// Whether it was started once more, and has answered nothing since.
    is_second: Cell<bool>,
    has_failed: Cell<bool>,
    /// The number of the last question.
    last: Cell<u32>,
    waiting: RefCell<Vec<Waiting>>,
    closures: RefCell<Option<Closures>>,
}

struct Closures {
    _message: Closure<dyn FnMut(MessageEvent)>,
    _error: Closure<dyn FnMut(JsValue)>,
    _patience: Timeout,
}

/// A question that waits for its answer.
struct Waiting {
    number: u32,
    /// What the worker gets: the number, the question, the plan, and files.
    message: Array,
    /// Whether the page can answer it itself, and does so rather than to go without.
    is_answered_here: bool,
    hear: Rc<dyn Fn(Reply)>,
}

/// What comes back, in bytes.
enum Reply {
    Part(Vec<u8>),
    Answer(Option<Vec<u8>>),
}

impl<M: Module> Worker<M> {
    /// Starts a worker.
    pub fn start() -> Worker<M> {
        let running = Rc::new(Running::default());
        running.is_for_files.set(M::READS_FILES);
        if running.begin().is_none() {
            running.give_up();
        }
        Worker(running, PhantomData)
    }

    /// Whether it answers no more.
    pub fn has_failed(&self) -> bool {
        self.0.has_failed.get()
    }

    /// Asks a question about a plan.
    pub fn ask<Q: Ask + Listed<Module = M>>(
        &self,
        question: Q,
        about: Option<&Rc<Plan>>,
        then: impl FnOnce(Option<Q::Answer>) + 'static,
    ) {
        let then = Cell::new(Some(then));
        self.follow(question, about, None, move |heard| {
            if let Heard::Answer(answer) = heard
                && let Some(then) = then.take()
            {
                then(answer);
            }
        });
    }

    /// Asks a question, also about files, and hears what there is to be said before the end.
    pub fn follow<Q: Ask + Listed<Module = M>>(
        &self,
        question: Q,
        about: Option<&Rc<Plan>>,
        files: Option<&Array>,
        hear: impl Fn(Heard<Q::Answer>) + 'static,
    ) {
        let running = &self.0;
        let number = running.last.get().wrapping_add(1);
        running.last.set(number);
        running
            .has_files
            .set(running.has_files.get() || files.is_some());
        let message = Array::of4(
            &number.into(),
            &Uint8Array::from(question.encoded().as_slice()),
            &about.map(sent).into(),
            &files.cloned().into(),
        );
        running.waiting.borrow_mut().push(Waiting {
            number,
            message: message.clone(),
            is_answered_here: !Q::IS_OPTIONAL && !M::READS_FILES,
            hear: Rc::new(move |reply| {
                hear(match reply {
                    Reply::Part(bytes) => match decode(&bytes) {
                        Some(part) => Heard::Part(part),
                        None => return,
                    },
                    Reply::Answer(bytes) => Heard::Answer(bytes.and_then(|bytes| decode(&bytes))),
                });
            }),
        });
        // One that has not begun gets its questions when it has.
        if running.worker.borrow().is_none() || running.has_begun.get() && !running.send(&message) {
            running.give_up();
        }
    }
}

impl Running {
    /// Starts the thread; nothing where the browser has none for the page.
    fn begin(self: &Rc<Self>) -> Option<()> {
        let options = WorkerOptions::new();
        options.set_type(WorkerType::Module);
        let worker = HOME.with_borrow(|home| {
            let home = home.as_ref()?;
            let start = |url| web_sys::Worker::new_with_options(url, &options).ok();
            if self.is_for_files.get() {
                return start(&home.inventory_url);
            }
            let worker = start(&home.worker_url)?;
            worker.post_message(&home.module).ok()?;
            Some(worker)
        })?;
        // The closures belong to the worker, so they do not keep it.
        let here = Rc::downgrade(self);
        let message = Closure::<dyn FnMut(MessageEvent)>::new(move |event: MessageEvent| {
            if let Some(here) = here.upgrade() {
                here.hear(&event.data().unchecked_into());
            }
        });
        let here = Rc::downgrade(self);
        let error = Closure::<dyn FnMut(JsValue)>::new(move |_| {
            if let Some(here) = here.upgrade() {
                here.give_up();
            }
        });
        let here = Rc::downgrade(self);
        // Its module is fetched when it begins, and nobody else can do its work.
        let is_for_files = self.is_for_files.get();
        let times = if is_for_files { 3 } else { 1 };
        let patience = Timeout::new(PATIENCE * times, move || {
            let is_late =
                |here: &Rc<Running>| !here.has_begun.get() && (is_for_files || !here.works());
            if let Some(here) = here.upgrade().filter(is_late) {
                // Another one would be as late.
                here.is_second.set(is_for_files);
                here.give_up();
            }
        });
        worker.set_onmessage(Some(message.as_ref().unchecked_ref()));
        worker.set_onerror(Some(error.as_ref().unchecked_ref()));
        self.worker.replace(Some(worker));
        self.closures.replace(Some(Closures {
            _message: message,
            _error: error,
            _patience: patience,
        }));
        Some(())
    }

    /// Whether any worker with the same script has ever begun.
    fn works(&self) -> bool {
        let (for_plans, for_files) = WORKS.get();
        if self.is_for_files.get() {
            for_files
        } else {
            for_plans
        }
    }

    /// The worker has begun: it gets the questions that wait.
    fn go_on(self: &Rc<Self>) {
        let (for_plans, for_files) = WORKS.get();
        let is_for_files = self.is_for_files.get();
        WORKS.set((for_plans || !is_for_files, for_files || is_for_files));
        self.has_begun.set(true);
        let are_sent = self
            .waiting
            .borrow()
            .iter()
            .all(|one| self.send(&one.message));
        if !are_sent {
            self.give_up();
        }
    }

    /// Whether the worker could be given a question.
    fn send(&self, message: &Array) -> bool {
        let worker = self.worker.borrow();
        worker
            .as_ref()
            .is_some_and(|worker| worker.post_message(message).is_ok())
    }

    /// Whether it can take a question at once. One that has not begun forgets what it was going to be asked.
    fn is_free(&self) -> bool {
        if !self.has_begun.get() {
            drop(self.waiting.take());
        }
        self.worker.borrow().is_some() && self.waiting.borrow().is_empty()
    }

    /// A message is a number, whether it is the last about its question, and what there is to say.
    fn hear(self: &Rc<Self>, message: &Array) {
        let number = message.get(0).as_f64().unwrap_or_default() as u32;
        let (is_last, said) = (message.get(1).is_truthy(), message.get(2));
        if number == 0 {
            return self.go_on();
        }
        let mut waiting = self.waiting.borrow_mut();
        let Some(at) = waiting.iter().position(|one| one.number == number) else {
            return;
        };
        let hear = waiting[at].hear.clone();
        if is_last {
            waiting.remove(at);
            self.is_second.set(false);
        }
        drop(waiting);
        let bytes = bytes_of(&said);
        hear(if is_last {
            Reply::Answer(bytes)
        } else {
            Reply::Part(bytes.unwrap_or_default())
        });
    }

    /// Starts the thread once more, with the questions that wait; nothing if that was done already.
    fn begin_again(self: &Rc<Self>) -> Option<()> {
        let waiting = self.waiting.borrow();
        let has_forgotten = self.has_files.get() && waiting.len() < self.last.get() as usize;
        let is_hopeless = !self.works() && !self.is_for_files.get();
        if is_hopeless || has_forgotten || self.is_second.replace(true) {
            return None;
        }
        self.has_begun.set(false);
        self.begin()
    }

    fn end(&self) {
        if let Some(worker) = self.worker.take() {
            worker.set_onmessage(None);
            worker.set_onerror(None);
            worker.terminate();
        }
    }

    /// The worker has failed. Questions are answered here if none ever began.
    fn give_up(self: &Rc<Self>) {
        self.end();
        // One of them may be what tells of the failure.
        let closures = self.closures.take();
        Timeout::new(0, move || drop(closures)).forget();
        if self.begin_again().is_some() {
            return;
        }
        let works = self.works();
        self.has_failed.set(works);
        for waiting in self.waiting.take() {
            let answer = move || {
                if waiting.is_answered_here && !works {
                    spawn_local(answer_here(waiting))
                } else {
                    (waiting.hear)(Reply::Answer(None))
                }
            };
            Timeout::new(0, answer).forget();
        }
    }
}

impl Drop for Running {
    fn drop(&mut self) {
        self.end();
    }
}

/// Answers a question on the page's own thread.
async fn answer_here(Waiting { message, hear, .. }: Waiting) {
    let tell = Closure::<dyn Fn(JsValue)>::new({
        let hear = hear.clone();
        move |part| hear(Reply::Part(bytes_of(&part).unwrap_or_default()))
    });
    let arguments = Array::of3(&message.get(1), &message.get(2), tell.as_ref());
    let answer =
        HOME.with_borrow(|home| home.as_ref()?.answer.apply(&JsValue::NULL, &arguments).ok());
    let answer = JsFuture::from(Promise::resolve(&JsValue::from(answer))).await;
    hear(Reply::Answer(answer.ok().as_ref().and_then(bytes_of)));
}

fn bytes_of(said: &JsValue) -> Option<Vec<u8>> {
    said.dyn_ref().map(Uint8Array::to_vec)
}

/// A plan in bytes, which are made once.
fn sent(plan: &Rc<Plan>) -> Uint8Array {
    SENT.with_borrow_mut(|sent| match sent {
        Some((known, bytes)) if Rc::ptr_eq(known, plan) => bytes.clone(),
        _ => {
            let bytes = Uint8Array::from(encode(&**plan).as_slice());
            *sent = Some((plan.clone(), bytes.clone()));
            bytes
        }
    })
}
