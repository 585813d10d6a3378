//! States a sentence once if it applies to several clusters or options.

use headroom_model::base::sorting::sort_by_key;
use headroom_model::base::words::list;

/// Merges `(subject, sentence)` pairs into one line per distinct sentence.
///
/// Sentences that apply to all `subject_count` subjects come first. The others are prefixed with
/// the names of their subjects.
pub fn grouped<'a>(
    sentences: impl IntoIterator<Item = (&'a String, &'a String)>,
    subject_count: usize,
) -> Vec<String> {
    let lines = with_prefixes(sentences, subject_count).into_iter();
    lines.map(|(prefix, sentence)| format!("{prefix}{sentence}")).collect()
}

/// The lines of [`grouped`], each as its prefix and its sentence.
pub fn with_prefixes<'a>(
    sentences: impl IntoIterator<Item = (&'a String, &'a String)>,
    subject_count: usize,
) -> Vec<(String, &'a String)> {
    let mut groups: Vec<(&String, Vec<&String>)> = Vec::new();
    for (subject, sentence) in sentences {
        match groups.iter_mut().find(|(existing, _)| *existing == sentence) {
            Some((_, subjects)) => subjects.push(subject),
            None => groups.push((sentence, vec![subject])),
        }
    }
    sort_by_key(&mut groups, |(_, subjects)| subjects.len() != subject_count);
    let lines = groups.into_iter().map(|(sentence, subjects)| {
        if subjects.len() == subject_count {
            (String::new(), sentence)
        } else {
            (format!("{}: ", list(subjects, usize::MAX)), sentence)
        }
    });
    lines.collect()
}
