//! States a sentence once if it applies to several clusters or options.

use headroom::base::sorting::sort_by_key;
use headroom::base::words::list;

/// Each distinct sentence, after the names of its subjects unless it applies to all `total` of them.
pub fn grouped<'a>(
    sentences: impl IntoIterator<Item = (&'a String, &'a String)>,
    total: usize,
) -> Vec<String> {
    let mut groups: Vec<(&String, Vec<&String>)> = Vec::new();
    for (subject, sentence) in sentences {
        match groups.iter_mut().find(|(known, _)| *known == sentence) {
            Some((_, subjects)) => subjects.push(subject),
            None => groups.push((sentence, vec![subject])),
        }
    }
    sort_by_key(&mut groups, |(_, subjects)| subjects.len() != total);
    let lines = groups.into_iter().map(|(sentence, subjects)| {
        if subjects.len() == total {
            sentence.clone()
        } else {
            format!("{}: {sentence}", list(subjects, usize::MAX))
        }
    });
    lines.collect()
}
