//! Web workers. They share the compiled main module; the inventory module loads with the first
//! file.
//!
//! Short requests go through [`send`] to the *main worker*, which handles them in order and caches
//! the last plan. Longer requests go to the [`pool`].
//!
//! If no worker ever starts, requests run on the UI thread. Otherwise, a failed worker is restarted
//! once with its pending requests. If it fails again, they are dropped, and the next request starts
//! a new worker. They never fall back to the UI thread then, because a request that crashes a
//! worker would also crash the app. A worker that is late to start is replaced.

mod pool;

use std::cell::{Cell, RefCell};
use std::marker::PhantomData;
use std::rc::Rc;

use gloo_timers::callback::Timeout;
use headroom_model::model::Plan;
use js_sys::{Array, Function, Promise, Uint8Array};
use wasm_bindgen::prelude::Closure;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::MessageEvent;

use crate::requests::{MainModule, Routed, WasmModule, WorkerRequest, decode, encode};

pub use pool::{RequestHandle, prestart_pool, send_detached, send_pooled};

/// The time after which a worker that has not started is late. It doubles with each replacement, so
/// that a merely slow start succeeds in the end.
const STARTUP_TIMEOUT_MS: u32 = 10_000;

/// How often a late worker is replaced before it counts as failed.
const MAX_LATE_STARTS: u32 = 3;

/// What is needed to start workers.
#[derive(Debug)]
pub struct WorkerConfig {
    /// The compiled main WebAssembly module.
    pub module: JsValue,
    /// Starts a web worker. Its argument is whether the worker reads inventories, for which it loads a
    /// separate module.
    pub start_worker: Function,
    /// The workers' request handler, which the UI thread calls if workers are unavailable.
    pub handler: Function,
}

thread_local! {
    static CONFIG: RefCell<Option<WorkerConfig>> = const { RefCell::new(None) };
    /// Whether any worker has ever started, for `(main module, inventory module)`. One script may
    /// load while the other fails.
    static EVER_STARTED: Cell<(bool, bool)> = const { Cell::new((false, false)) };
    /// The worker that handles short requests in order.
    static MAIN_WORKER: RefCell<Option<Worker<MainModule>>> = const { RefCell::new(None) };
    /// The most recently sent plan and its encoding.
    static LAST_ENCODED_PLAN: RefCell<Option<(Rc<Plan>, Uint8Array)>> = const { RefCell::new(None) };
}

/// Sets the configuration. Call this before starting any worker.
pub fn configure(config: WorkerConfig) {
    CONFIG.set(Some(config));
}

/// A response from a worker.
#[derive(Debug)]
pub enum WorkerResponse<T> {
    /// An intermediate result or a progress report.
    Partial(T),
    /// The final result, or `None` if the worker failed.
    Final(Option<T>),
}

/// Sends a request to the main worker. `on_done` receives `None` if the worker fails.
pub fn send<Q: WorkerRequest + Routed<Module = MainModule>>(
    request: Q,
    plan: Option<&Rc<Plan>>,
    on_done: impl FnOnce(Option<Q::Response>) + 'static,
) {
    main_worker().send(request, plan, on_done);
}

/// Starts the main worker ahead of the first request.
pub fn prestart() {
    main_worker();
}

/// Returns the main worker, starting a new one if there is none or it has failed.
fn main_worker() -> Worker<MainModule> {
    MAIN_WORKER.with_borrow_mut(|slot| match slot {
        Some(worker) if !worker.has_failed() => worker.clone(),
        _ => slot.insert(Worker::start()).clone(),
    })
}

/// A handle to a worker that runs module `M`. Dropping the last handle terminates the worker, even
/// if it is busy.
pub struct Worker<M = MainModule>(Rc<WorkerState>, PhantomData<M>);

impl<M> Clone for Worker<M> {
    fn clone(&self) -> Worker<M> {
        Worker(self.0.clone(), PhantomData)
    }
}

/// The state that all handles to a worker share. It survives a restart.
#[derive(Default)]
struct WorkerState {
    worker: RefCell<Option<web_sys::Worker>>,
    /// Whether the worker runs the inventory module.
    is_for_files: Cell<bool>,
    /// Whether the worker was sent files, which it caches between requests.
    has_files: Cell<bool>,
    /// Whether the worker has started and loaded its module.
    is_ready: Cell<bool>,
    /// Whether the worker was restarted and has not completed a request since.
    was_restarted: Cell<bool>,
    /// How often the worker was replaced because it was late to start.
    late_starts: Cell<u32>,
    has_failed: Cell<bool>,
    /// IDs count up from 1, so this is also the number of requests so far.
    last_request_id: Cell<u32>,
    pending: RefCell<Vec<PendingRequest>>,
    closures: RefCell<Option<Closures>>,
}

/// Keeps a worker's event handlers and startup timer alive.
struct Closures {
    _message: Closure<dyn FnMut(MessageEvent)>,
    _error: Closure<dyn FnMut(JsValue)>,
    _startup_timer: Timeout,
}

/// A request that has no final response yet.
struct PendingRequest {
    id: u32,
    /// The message to post, as `[id, request, plan, files]`.
    message: Array,
    /// Whether the request falls back to the UI thread if workers are unavailable.
    can_run_on_ui_thread: bool,
    on_reply: Rc<dyn Fn(EncodedReply)>,
}

/// A [`WorkerResponse`] before decoding.
enum EncodedReply {
    Partial(Vec<u8>),
    Final(Option<Vec<u8>>),
}

impl<M: WasmModule> Worker<M> {
    /// Starts a worker.
    pub fn start() -> Worker<M> {
        let state = Rc::new(WorkerState::default());
        state.is_for_files.set(M::READS_FILES);
        if state.spawn().is_none() {
            state.on_failure();
        }
        Worker(state, PhantomData)
    }

    /// Whether the worker has failed permanently and must be replaced.
    pub fn has_failed(&self) -> bool {
        self.0.has_failed.get()
    }

    /// Sends a request and ignores partial responses. `on_done` receives `None` if the worker
    /// fails.
    pub fn send<Q: WorkerRequest + Routed<Module = M>>(
        &self,
        request: Q,
        plan: Option<&Rc<Plan>>,
        on_done: impl FnOnce(Option<Q::Response>) + 'static,
    ) {
        let on_done = Cell::new(Some(on_done));
        self.send_streaming(request, plan, None, move |response| {
            if let WorkerResponse::Final(result) = response
                && let Some(on_done) = on_done.take()
            {
                on_done(result);
            }
        });
    }

    /// Sends a request with optional files, and calls `on_response` for each partial and final
    /// response.
    pub fn send_streaming<Q: WorkerRequest + Routed<Module = M>>(
        &self,
        request: Q,
        plan: Option<&Rc<Plan>>,
        files: Option<&Array>,
        on_response: impl Fn(WorkerResponse<Q::Response>) + 'static,
    ) {
        let state = &self.0;
        let id = state.last_request_id.get().wrapping_add(1);
        state.last_request_id.set(id);
        state.has_files.set(state.has_files.get() || files.is_some());
        let message = Array::of4(
            &id.into(),
            &Uint8Array::from(request.into_bytes().as_slice()),
            &plan.map(encode_plan).into(),
            &files.cloned().into(),
        );
        state.pending.borrow_mut().push(PendingRequest {
            id,
            message: message.clone(),
            can_run_on_ui_thread: !Q::IS_OPTIONAL && !M::READS_FILES,
            on_reply: Rc::new(move |reply| {
                on_response(match reply {
                    EncodedReply::Partial(bytes) => match decode(&bytes) {
                        Some(partial) => WorkerResponse::Partial(partial),
                        None => return,
                    },
                    EncodedReply::Final(bytes) => {
                        WorkerResponse::Final(bytes.and_then(|bytes| decode(&bytes)))
                    }
                });
            }),
        });
        // If the worker is still starting, `on_ready` posts the message later.
        if state.worker.borrow().is_none() || state.is_ready.get() && !state.post(&message) {
            state.on_failure();
        }
    }
}

impl WorkerState {
    /// Creates the web worker, or returns `None` if the browser does not allow it.
    fn spawn(self: &Rc<Self>) -> Option<()> {
        let worker = CONFIG.with_borrow(|config| {
            let (config, is_for_files) = (config.as_ref()?, self.is_for_files.get());
            let worker = config.start_worker.call1(&JsValue::NULL, &is_for_files.into()).ok()?;
            let worker: web_sys::Worker = worker.unchecked_into();
            if !is_for_files {
                worker.post_message(&config.module).ok()?;
            }
            Some(worker)
        })?;
        // The state owns the closures, so they use weak references to avoid a cycle.
        let state = Rc::downgrade(self);
        let on_message = Closure::<dyn FnMut(MessageEvent)>::new(move |event: MessageEvent| {
            if let Some(state) = state.upgrade() {
                state.on_message(&event.data().unchecked_into());
            }
        });
        let state = Rc::downgrade(self);
        let on_error = Closure::<dyn FnMut(JsValue)>::new(move |_| {
            if let Some(state) = state.upgrade() {
                state.on_failure();
            }
        });
        let state = Rc::downgrade(self);
        // An inventory worker gets more time, because it downloads its module and has no fallback.
        let timeout_factor = if self.is_for_files.get() { 3 } else { 1 << self.late_starts.get() };
        let startup_timer = Timeout::new(STARTUP_TIMEOUT_MS * timeout_factor, move || {
            if let Some(state) = state.upgrade().filter(|state| !state.is_ready.get()) {
                state.on_late_start();
            }
        });
        worker.set_onmessage(Some(on_message.as_ref().unchecked_ref()));
        worker.set_onerror(Some(on_error.as_ref().unchecked_ref()));
        self.worker.replace(Some(worker));
        self.closures.replace(Some(Closures {
            _message: on_message,
            _error: on_error,
            _startup_timer: startup_timer,
        }));
        Some(())
    }

    /// Whether any worker with the same script has ever started.
    fn has_ever_started(&self) -> bool {
        let (for_plans, for_files) = EVER_STARTED.get();
        if self.is_for_files.get() { for_files } else { for_plans }
    }

    /// Records that the worker has started, and posts the pending requests.
    fn on_ready(self: &Rc<Self>) {
        let (for_plans, for_files) = EVER_STARTED.get();
        let is_for_files = self.is_for_files.get();
        EVER_STARTED.set((for_plans || !is_for_files, for_files || is_for_files));
        self.is_ready.set(true);
        let all_sent = self.pending.borrow().iter().all(|request| self.post(&request.message));
        if !all_sent {
            self.on_failure();
        }
    }

    /// Replaces a worker that has not started in time, if another one has shown that it can. A
    /// stalled start would otherwise hold up every request that the worker gets.
    fn on_late_start(self: &Rc<Self>) {
        let (is_for_files, late_starts) = (self.is_for_files.get(), self.late_starts.get());
        if !is_for_files && self.has_ever_started() && late_starts < MAX_LATE_STARTS {
            self.late_starts.set(late_starts + 1);
            self.terminate();
            self.discard_closures();
            if self.spawn().is_some() {
                return;
            }
        }
        // Prevent a restart, which would time out as well.
        self.was_restarted.set(is_for_files || self.has_ever_started());
        self.on_failure();
    }

    /// Drops the closures later, because one of them may be the caller.
    fn discard_closures(&self) {
        let closures = self.closures.take();
        Timeout::new(0, move || drop(closures)).forget();
    }

    /// Posts a message to the worker, and returns whether that succeeded.
    fn post(&self, message: &Array) -> bool {
        let worker = self.worker.borrow();
        worker.as_ref().is_some_and(|worker| worker.post_message(message).is_ok())
    }

    /// Returns whether the worker is free for another request. If it is still starting, its pending
    /// requests have not been posted, and are discarded first.
    fn try_reclaim(&self) -> bool {
        if !self.is_ready.get() {
            drop(self.pending.take());
        }
        self.worker.borrow().is_some() && self.pending.borrow().is_empty()
    }

    /// Handles a message of the form `[request ID, is final, payload]`. ID 0 signals that the
    /// worker is ready.
    fn on_message(self: &Rc<Self>, message: &Array) {
        let id = message.get(0).as_f64().unwrap_or_default() as u32;
        let (is_final, payload) = (message.get(1).is_truthy(), message.get(2));
        if id == 0 {
            return self.on_ready();
        }
        let mut pending = self.pending.borrow_mut();
        let Some(index) = pending.iter().position(|request| request.id == id) else {
            return;
        };
        let on_reply = pending[index].on_reply.clone();
        if is_final {
            pending.remove(index);
            self.was_restarted.set(false);
        }
        drop(pending);
        let bytes = to_bytes(&payload);
        on_reply(if is_final {
            EncodedReply::Final(bytes)
        } else {
            EncodedReply::Partial(bytes.unwrap_or_default())
        });
    }

    /// Restarts the worker with its pending requests. Returns `None` if it was just restarted, or
    /// if a restart cannot help.
    fn restart(self: &Rc<Self>) -> Option<()> {
        let pending = self.pending.borrow();
        // Files that came with a completed request cannot be sent again.
        let has_lost_files =
            self.has_files.get() && pending.len() < self.last_request_id.get() as usize;
        let cannot_start = !self.has_ever_started() && !self.is_for_files.get();
        if cannot_start || has_lost_files || self.was_restarted.replace(true) {
            return None;
        }
        self.is_ready.set(false);
        self.spawn()
    }

    fn terminate(&self) {
        if let Some(worker) = self.worker.take() {
            worker.set_onmessage(None);
            worker.set_onerror(None);
            worker.terminate();
        }
    }

    /// Restarts a failed worker if possible. Otherwise, its pending requests fail, or fall back to
    /// the UI thread if no worker has ever started.
    fn on_failure(self: &Rc<Self>) {
        self.terminate();
        self.discard_closures();
        if self.restart().is_some() {
            return;
        }
        let has_ever_started = self.has_ever_started();
        self.has_failed.set(has_ever_started);
        for request in self.pending.take() {
            let respond = move || {
                if request.can_run_on_ui_thread && !has_ever_started {
                    spawn_local(run_on_ui_thread(request))
                } else {
                    (request.on_reply)(EncodedReply::Final(None))
                }
            };
            Timeout::new(0, respond).forget();
        }
    }
}

impl Drop for WorkerState {
    fn drop(&mut self) {
        self.terminate();
    }
}

/// Handles a request on the UI thread.
async fn run_on_ui_thread(PendingRequest { message, on_reply, .. }: PendingRequest) {
    let emit = Closure::<dyn Fn(JsValue)>::new({
        let on_reply = on_reply.clone();
        move |partial| on_reply(EncodedReply::Partial(to_bytes(&partial).unwrap_or_default()))
    });
    let arguments = Array::of3(&message.get(1), &message.get(2), emit.as_ref());
    let promise = CONFIG
        .with_borrow(|config| config.as_ref()?.handler.apply(&JsValue::NULL, &arguments).ok());
    let result = JsFuture::from(Promise::resolve(&JsValue::from(promise))).await;
    on_reply(EncodedReply::Final(result.ok().as_ref().and_then(to_bytes)));
}

fn to_bytes(payload: &JsValue) -> Option<Vec<u8>> {
    payload.dyn_ref().map(Uint8Array::to_vec)
}

/// Encodes a plan, reusing the bytes of the previous call for the same plan.
fn encode_plan(plan: &Rc<Plan>) -> Uint8Array {
    LAST_ENCODED_PLAN.with_borrow_mut(|cached| match cached {
        Some((cached_plan, bytes)) if Rc::ptr_eq(cached_plan, plan) => bytes.clone(),
        _ => {
            let bytes = Uint8Array::from(encode(&**plan).as_slice());
            *cached = Some((plan.clone(), bytes.clone()));
            bytes
        }
    })
}
