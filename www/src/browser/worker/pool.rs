//! A worker pool with a queue of cancelable requests.
//!
//! Browsers start workers serially, which takes longer than most requests, so a few workers are
//! reused. Requests wait while all workers are busy, and are dropped if their result is no longer
//! needed.

use std::cell::RefCell;
use std::collections::VecDeque;
use std::marker::PhantomData;
use std::rc::Rc;

use headroom_model::model::Plan;

use super::{Worker, WorkerResponse, WorkerState};
use crate::requests::{MainModule, WasmModule, WorkerRequest};

/// The pool size, which is one worker per CPU. At least two keep a short request from waiting for a
/// long one, and at most four limit memory use.
fn max_workers() -> usize {
    let processors = web_sys::window().map(|window| window.navigator().hardware_concurrency());
    (processors.unwrap_or_default() as usize).clamp(2, 4)
}

/// Sends a request to the worker that the pool assigns to it.
type Job = Box<dyn FnOnce(Rc<WorkerState>)>;

/// A queue entry. It contains `None` once the job has started or was canceled.
#[derive(Clone)]
struct QueuedJob(Rc<RefCell<Option<Job>>>);

/// The workers and the queue for one WebAssembly module.
#[derive(Default)]
struct Pool {
    idle: Vec<Rc<WorkerState>>,
    busy: usize,
    queue: VecDeque<QueuedJob>,
}

thread_local! {
    static MAIN_POOL: RefCell<Pool> = RefCell::default();
    static INVENTORY_POOL: RefCell<Pool> = RefCell::default();
}

/// Gives access to the pool for module `M`.
fn with_pool<M: WasmModule, T>(access: impl FnOnce(&mut Pool) -> T) -> T {
    if M::READS_FILES {
        INVENTORY_POOL.with_borrow_mut(access)
    } else {
        MAIN_POOL.with_borrow_mut(access)
    }
}

impl Pool {
    /// Dequeues the oldest job, unless all workers are busy. It comes with an idle worker, or with
    /// `None` if the caller must start one.
    fn next_job(&mut self) -> Option<(Job, Option<Rc<WorkerState>>)> {
        if self.busy >= max_workers() {
            return None;
        }
        let job = loop {
            if let Some(job) = self.queue.pop_front()?.0.take() {
                break job;
            }
        };
        self.busy += 1;
        self.idle.retain(|state| state.try_reclaim());
        Some((job, self.idle.pop()))
    }
}

/// Starts jobs until the queue is empty or all workers are busy.
fn start_queued_jobs<M: WasmModule>() {
    while let Some((job, idle)) = with_pool::<M, _>(Pool::next_job) {
        job(idle.unwrap_or_else(|| Worker::<M>::start().0));
    }
}

/// Fills the pool with workers ahead of the first request.
pub fn prestart_pool<M: WasmModule>() {
    let started = with_pool::<M, _>(|pool| pool.busy + pool.idle.len());
    for _ in started..max_workers() {
        let state = Worker::<M>::start().0;
        with_pool::<M, _>(|pool| pool.idle.push(state));
    }
}

/// The use of a worker for one request. Dropping it returns the worker to the pool, or terminates
/// the worker if it is still busy.
struct Lease<M: WasmModule>(Worker<M>);

impl<M: WasmModule> Drop for Lease<M> {
    fn drop(&mut self) {
        let state = &self.0.0;
        let is_free = state.try_reclaim();
        with_pool::<M, _>(|pool| {
            pool.busy -= 1;
            pool.idle.extend(is_free.then(|| state.clone()));
        });
        start_queued_jobs::<M>();
    }
}

/// A queued or running request. Dropping the handle cancels the request.
pub struct RequestHandle<M: WasmModule = MainModule> {
    queued: QueuedJob,
    lease: Rc<RefCell<Option<Lease<M>>>>,
}

impl<M: WasmModule> Drop for RequestHandle<M> {
    fn drop(&mut self) {
        drop(self.queued.0.take());
        drop(self.lease.take());
    }
}

/// Queues a long-running request, and calls `on_response` for each partial and final response.
pub fn send_pooled<Q: WorkerRequest>(
    request: Q,
    plan: Option<&Rc<Plan>>,
    on_response: impl Fn(WorkerResponse<Q::Response>) + 'static,
) -> RequestHandle<Q::Module> {
    let lease = Rc::new(RefCell::new(None));
    let (job_lease, plan) = (lease.clone(), plan.cloned());
    let job = move |state| {
        let worker = Worker(state, PhantomData);
        job_lease.replace(Some(Lease(worker.clone())));
        worker.send_streaming(request, plan.as_ref(), None, move |response| {
            if matches!(response, WorkerResponse::Final(_)) {
                drop(job_lease.take());
            }
            on_response(response);
        });
    };
    let queued = QueuedJob(Rc::new(RefCell::new(Some(Box::new(job)))));
    with_pool::<Q::Module, _>(|pool| pool.queue.push_back(queued.clone()));
    start_queued_jobs::<Q::Module>();
    RequestHandle { queued, lease }
}

/// Queues a long-running request that cannot be canceled. `on_done` receives `None` if the worker
/// fails.
pub fn send_detached<Q: WorkerRequest>(
    request: Q,
    plan: Option<&Rc<Plan>>,
    on_done: impl FnOnce(Option<Q::Response>) + 'static,
) {
    // The callback owns the handle until the final response arrives.
    let handle_slot = Rc::new(RefCell::new(None));
    let (callback_slot, on_done) = (handle_slot.clone(), RefCell::new(Some(on_done)));
    let handle = send_pooled(request, plan, move |response| {
        if let WorkerResponse::Final(result) = response {
            drop(callback_slot.take());
            if let Some(on_done) = on_done.take() {
                on_done(result);
            }
        }
    });
    handle_slot.replace(Some(handle));
}
