//! A worker pool with a queue of cancelable requests.
//!
//! Browsers start workers serially, which takes longer than most requests, so a few workers are
//! reused. Requests wait while all workers are busy, and are dropped if their result is no longer
//! needed.

use std::cell::RefCell;
use std::collections::VecDeque;
use std::marker::PhantomData;
use std::rc::Rc;

use headroom::model::Plan;

use super::{Heard, Running, Worker};
use crate::ask::{Ask, Module, Plans};

/// As many workers as there are processors for, but two at least, so that a short question need not wait for a long
/// one, and not many: each takes memory.
fn most() -> usize {
    let processors = web_sys::window().map(|window| window.navigator().hardware_concurrency());
    (processors.unwrap_or_default() as usize).clamp(2, 4)
}

/// What is done with a worker as soon as there is one.
type Begin = Box<dyn FnOnce(Rc<Running>)>;

/// A question that waits for a worker; nothing: it has one, or was taken back.
#[derive(Clone)]
struct Turn(Rc<RefCell<Option<Begin>>>);

/// The workers that have one of the modules.
#[derive(Default)]
struct Workers {
    idle: Vec<Rc<Running>>,
    busy: usize,
    waiting: VecDeque<Turn>,
}

thread_local! {
    static FOR_PLANS: RefCell<Workers> = RefCell::default();
    static FOR_FILES: RefCell<Workers> = RefCell::default();
}

/// The workers that have this module.
fn workers_for<M: Module, T>(work: impl FnOnce(&mut Workers) -> T) -> T {
    if M::READS_FILES {
        FOR_FILES.with_borrow_mut(work)
    } else {
        FOR_PLANS.with_borrow_mut(work)
    }
}

impl Workers {
    /// What waits for longest, with a worker that is free; `None` in its place: one has to be started.
    fn next(&mut self) -> Option<(Begin, Option<Rc<Running>>)> {
        if self.busy >= most() {
            return None;
        }
        let begin = loop {
            if let Some(begin) = self.waiting.pop_front()?.0.take() {
                break begin;
            }
        };
        self.busy += 1;
        self.idle.retain(|running| running.is_free());
        Some((begin, self.idle.pop()))
    }
}

/// Gives workers to those that wait.
fn go_on<M: Module>() {
    while let Some((begin, idle)) = workers_for::<M, _>(Workers::next) {
        begin(idle.unwrap_or_else(|| Worker::<M>::start().0));
    }
}

/// Starts as many workers as there may be, before there are questions for them.
pub fn prepare_each<M: Module>() {
    let started = workers_for::<M, _>(|workers| workers.busy + workers.idle.len());
    for _ in started..most() {
        let running = Worker::<M>::start().0;
        workers_for::<M, _>(|workers| workers.idle.push(running));
    }
}

/// A worker for one question. When this is dropped the worker takes the next one, or ends if it is busy.
struct Lent<M: Module>(Worker<M>);

impl<M: Module> Drop for Lent<M> {
    fn drop(&mut self) {
        let running = &self.0.0;
        let is_free = running.is_free();
        workers_for::<M, _>(|workers| {
            workers.busy -= 1;
            workers.idle.extend(is_free.then(|| running.clone()));
        });
        go_on::<M>();
    }
}

/// A question that takes longer; when this is dropped nobody wants the answer any more.
pub struct Alone<M: Module = Plans> {
    turn: Turn,
    lent: Rc<RefCell<Option<Lent<M>>>>,
}

impl<M: Module> Drop for Alone<M> {
    fn drop(&mut self) {
        drop(self.turn.0.take());
        drop(self.lent.take());
    }
}

/// Asks a question that takes longer, and hears what there is to be said before the end.
pub fn ask_alone<Q: Ask>(
    question: Q,
    about: Option<&Rc<Plan>>,
    hear: impl Fn(Heard<Q::Answer>) + 'static,
) -> Alone<Q::Module> {
    let lent = Rc::new(RefCell::new(None));
    let (ended, about) = (lent.clone(), about.cloned());
    let begin = move |running| {
        let worker = Worker(running, PhantomData);
        ended.replace(Some(Lent(worker.clone())));
        worker.follow(question, about.as_ref(), None, move |heard| {
            if matches!(heard, Heard::Answer(_)) {
                drop(ended.take());
            }
            hear(heard);
        });
    };
    let turn = Turn(Rc::new(RefCell::new(Some(Box::new(begin)))));
    workers_for::<Q::Module, _>(|workers| workers.waiting.push_back(turn.clone()));
    go_on::<Q::Module>();
    Alone { turn, lent }
}

/// Asks a question that takes longer, whatever becomes of who asks.
pub fn ask_aside<Q: Ask>(
    question: Q,
    about: Option<&Rc<Plan>>,
    then: impl FnOnce(Option<Q::Answer>) + 'static,
) {
    let asked = Rc::new(RefCell::new(None));
    let (ended, then) = (asked.clone(), RefCell::new(Some(then)));
    let alone = ask_alone(question, about, move |heard| {
        if let Heard::Answer(answer) = heard {
            drop(ended.take());
            if let Some(then) = then.take() {
                then(answer);
            }
        }
    });
    asked.replace(Some(alone));
}

/// Asks each question about its plan. `hear` gets the number that came with the question, and the answer, in the
/// order of the answers; none: a worker has failed. Those without an answer are taken back when the result is dropped.
pub fn ask_each<Q: Ask>(
    questions: impl Iterator<Item = (usize, Q, Rc<Plan>)>,
    hear: impl Fn(usize, Option<Q::Answer>) + 'static,
) -> Vec<Alone<Q::Module>> {
    let hear = Rc::new(hear);
    let asked = questions.map(|(number, question, plan)| {
        let hear = hear.clone();
        ask_alone(question, Some(&plan), move |heard| {
            if let Heard::Answer(answer) = heard {
                hear(number, answer);
            }
        })
    });
    asked.collect()
}
