//! Predicts what the platform's own scheduler does after a failure.

pub use headroom_assess::scheduler::{
    Effective, Evidence, Overcommit, Prediction, PredictionKind, Preference, Preferences,
    RestartCheck, RestartState, Restriction, Simulator, Stranded, effective, restart_preferences,
    schedulers_of, supports_preferences, with_preferences,
};
