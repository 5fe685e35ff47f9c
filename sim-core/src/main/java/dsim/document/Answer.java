package dsim.document;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import java.util.List;

/// The main results of a report, which its short form shows. Every format has its sentences. The short form for a
/// terminal consists of the title, the answer, the warnings and the verdict; a report without an answer has no short
/// form.
///
/// @param statements the [#sentences] with their roles
/// @param evidence the few lines that the short form shows above the sentences, in place of all other sections
/// @param closing the short form ends with these sections, so that they do not scroll off the screen
public record Answer(
        ImmutableList<Statement> statements, ImmutableList<Section> evidence, ImmutableList<Section> closing)
        implements Section {

    /// An answer with plain sentences.
    public Answer(ImmutableList<String> sentences, ImmutableList<Section> evidence) {
        this(Emphasis.PLAIN.of(sentences).statements, evidence, ImmutableList.of());
    }

    /// An answer without evidence. Empty sentences are left out.
    public static Answer of(String... sentences) {
        return Emphasis.PLAIN.of(sentences);
    }

    /// An answer that tells what has gone wrong. The short form shows it even after a check has failed.
    public static Answer problem(String sentence) {
        return Emphasis.PROBLEM.of(sentence);
    }

    /// The answers among some sections, as one.
    public static Answer in(Iterable<? extends Section> sections) {
        ImmutableList.Builder<Statement> statements = ImmutableList.builder();
        ImmutableList.Builder<Section> evidence = ImmutableList.builder();
        ImmutableList.Builder<Section> closing = ImmutableList.builder();
        for (Answer answer : Iterables.filter(sections, Answer.class)) {
            statements.addAll(answer.statements);
            evidence.addAll(answer.evidence);
            closing.addAll(answer.closing);
        }
        return new Answer(statements.build(), evidence.build(), closing.build());
    }

    /// The sentences, plain and complete, each with its full stop; in JSON the list `answer`.
    public ImmutableList<String> sentences() {
        return ImmutableList.copyOf(Lists.transform(statements, Statement::text));
    }

    /// This answer with further evidence.
    public Answer showing(Section... more) {
        return new Answer(
                statements,
                ImmutableList.<Section>builder().addAll(evidence).add(more).build(),
                closing);
    }

    /// Returns this answer with its first sentences above the evidence, so that the short form begins with the
    /// conclusion.
    public Answer leadingWith(int count) {
        return new Answer(
                        placed(count),
                        ImmutableList.of(new Paragraphs("", "", sentences().subList(0, count))),
                        closing)
                .showing(evidence.toArray(new Section[0]));
    }

    /// Returns this answer with some sections, and then all its sentences, at the end of the short form. Internal: may
    /// change in any release.
    public Answer closingWith(List<Section> sections) {
        Iterable<Section> all = Iterables.concat(closing, sections, List.of(new Paragraphs("", "", sentences())));
        return new Answer(placed(statements.size()), evidence, ImmutableList.copyOf(all));
    }

    private ImmutableList<Statement> placed(int count) {
        return ImmutableList.<Statement>builder()
                .addAll(Lists.transform(statements.subList(0, count), Statement::placed))
                .addAll(statements.subList(count, statements.size()))
                .build();
    }

    /// This answer with other statements.
    Answer with(List<Statement> others) {
        return new Answer(ImmutableList.copyOf(others), evidence, closing);
    }

    /// Internal: may change in any release.
    @Override
    public ImmutableList<Statement> statements() {
        return statements;
    }

    /// Internal: may change in any release.
    @Override
    public ImmutableList<Section> closing() {
        return closing;
    }

    @Override
    public String title() {
        return "";
    }
}
