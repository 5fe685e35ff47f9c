package dsim.document;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableListMultimap;
import java.util.Arrays;
import java.util.List;

/// The main results of a report, which its short form shows. Every format has its sentences. The short form for a
/// terminal consists of the title, the answer, the warnings and the verdict; a report without an answer has no short
/// form.
///
/// @param sentences plain and complete, each with its full stop; in JSON the list `answer`
/// @param evidence the few lines that the short form shows above the sentences, in place of all other sections
/// @param emphases the sentences that have each emphasis
public record Answer(
        ImmutableList<String> sentences,
        ImmutableList<Section> evidence,
        ImmutableListMultimap<Emphasis, String> emphases)
        implements Section {

    /// An answer whose sentences have no emphasis.
    public Answer(ImmutableList<String> sentences, ImmutableList<Section> evidence) {
        this(sentences, evidence, ImmutableListMultimap.of());
    }

    /// An answer without evidence. Empty sentences are left out.
    public static Answer of(String... sentences) {
        return new Answer(
                Arrays.stream(sentences).filter(each -> !each.isEmpty()).collect(ImmutableList.toImmutableList()),
                ImmutableList.of());
    }

    /// An answer that tells what has gone wrong. The short form shows it even after a check has failed.
    public static Answer problem(String sentence) {
        return Emphasis.PROBLEM.of(sentence);
    }

    /// The answers among some sections, as one.
    public static Answer in(Iterable<? extends Section> sections) {
        ImmutableList.Builder<String> sentences = ImmutableList.builder();
        ImmutableList.Builder<Section> evidence = ImmutableList.builder();
        ImmutableListMultimap.Builder<Emphasis, String> emphases = ImmutableListMultimap.builder();
        for (Section section : sections) {
            if (section instanceof Answer answer) {
                sentences.addAll(answer.sentences);
                evidence.addAll(answer.evidence);
                emphases.putAll(answer.emphases);
            }
        }
        return new Answer(sentences.build(), evidence.build(), emphases.build());
    }

    /// This answer with further evidence.
    public Answer showing(Section... more) {
        return new Answer(
                sentences,
                ImmutableList.<Section>builder().addAll(evidence).add(more).build(),
                emphases);
    }

    /// This answer with an emphasis on some of its sentences. Internal: may change in any release.
    public Answer with(Emphasis emphasis, List<String> emphasized) {
        return new Answer(
                sentences,
                evidence,
                ImmutableListMultimap.<Emphasis, String>builder()
                        .putAll(emphases)
                        .putAll(emphasis, emphasized)
                        .build());
    }

    /// Returns this answer with its first sentences above the evidence, so that the short form begins with the
    /// conclusion.
    public Answer leadingWith(int count) {
        return new Answer(sentences, ImmutableList.of(new Paragraphs("", "", sentences.subList(0, count))), emphases)
                .showing(evidence.toArray(new Section[0]));
    }

    @Override
    public String title() {
        return "";
    }
}
