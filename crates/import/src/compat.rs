//! Deprecated method names of earlier releases. Each forwards to its replacement.

use crate::cluster::Cluster;
use crate::options::Options;
use crate::preview::draft::Preview;
use crate::preview::form::Controls;
use crate::progress::Progress;

#[doc(hidden)]
impl Cluster {
    #[deprecated = "use `display_label`"]
    pub fn words(&self) -> String {
        self.display_label()
    }

    #[deprecated = "use `summary`"]
    pub fn sentence(&self) -> String {
        self.summary()
    }

    #[deprecated = "use `matches_name`"]
    pub fn is_called(&self, name: &str) -> bool {
        self.matches_name(name)
    }
}

#[doc(hidden)]
impl Options {
    #[deprecated = "use `merge_mappings`"]
    pub fn remembered(form: &str, saved: &str) -> String {
        Self::merge_mappings(form, saved)
    }

    #[deprecated = "use `for_cluster`"]
    pub fn of_cluster(&self, cluster: &Cluster) -> Options {
        self.for_cluster(cluster)
    }
}

#[doc(hidden)]
impl Preview {
    #[deprecated = "use `cleared_controls`"]
    pub fn offered(&self) -> Vec<Controls> {
        self.cleared_controls()
    }
}

#[doc(hidden)]
impl<'a> Progress<'a> {
    #[deprecated = "use `report`"]
    pub fn at(&mut self, done: u64, total: u64) {
        self.report(done, total)
    }
}
