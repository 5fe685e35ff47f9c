package dsim.scenarios.measure.election;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Multimaps;
import dsim.document.Answer;
import dsim.document.Axis;
import dsim.document.Chart;
import dsim.document.Document;
import dsim.document.Facts;
import dsim.document.Numbers;
import dsim.document.Presentation.Wish;
import dsim.document.Section;
import dsim.document.Series;
import dsim.document.Status;
import dsim.document.Table;
import dsim.document.Value;
import dsim.reports.chart.Palette;
import dsim.reports.stats.Summary;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToDoubleFunction;

/// The tables and the chart of the study.
record CostReport(String name, Experiment experiment, List<CostRow> rows) {

    Document document() {
        Answer answer = wording().answer().showing(costs());
        ImmutableList.Builder<Section> sections = ImmutableList.builder();
        if (rows.stream().allMatch(row -> row.finished().isEmpty())) {
            sections.add(answer.leadingWith(1), costs());
        } else if (rows.stream().allMatch(row -> row.messages().isEmpty())) {
            sections.add(answer.showing(byType()).leadingWith(1), costs(), byType());
        } else {
            sections.add(answer.showing(byType()).leadingWith(1), chart(), costs(), byType());
        }
        sections.add(Facts.topLevel(new Facts.Fact("afterCrash", "", experiment.crashesLeader())), sizes());
        long inDoubt = rows.stream().filter(row -> row.doubt().isPresent()).count();
        return new Document(
                        "Cost of the election in " + name,
                        inDoubt == 0 ? Status.NONE : Status.VACUOUS,
                        inDoubt == 0
                                ? ""
                                : "the cost is in doubt in " + inDoubt + " of " + Numbers.counted(rows.size(), "row"),
                        sections.build(),
                        Optional.of(runs()),
                        ImmutableList.of())
                .presented(plain -> plain.with(Wish.CHART_FIRST).with(Wish.ALL_ROWS));
    }

    private CostAnswer wording() {
        return new CostAnswer(experiment, rows);
    }

    private List<String> types() {
        return wording()
                .counts()
                .flatMap(count -> count.counted().elementSet().stream())
                .distinct()
                .toList();
    }

    private Table.Columns<CostRow> table(String title) {
        Table.Columns<CostRow> table = Table.of("", title, rows);
        if (rows.getFirst().setup().loss().isPresent()) {
            table.numbers("", "loss", row -> row.setup().lossText()).leading(2);
        }
        return table.numbers("", "live nodes", CostRow::size);
    }

    private Table costs() {
        Table.Columns<CostRow> table = table("Median messages and time of the finished elections, "
                        + (wording().hasTwoCounts() ? "ACKs only with all types" : "ACKs not counted"))
                .numbers(
                        "",
                        "finished",
                        row -> row.finished().size() + "/" + row.trials().size())
                .numbers("", "messages", row -> messages(row.messages().map(Summary::median)))
                .numbers(
                        "",
                        "range",
                        row -> row.messages()
                                .map(all -> Numbers.grouped(all.min(), 0) + "–" + Numbers.grouped(all.max(), 0)))
                .numbers("", "time", row -> row.seconds().map(Numbers::seconds));
        if (wording().isComparable()) {
            table.numbers("", "Bully", CostRow::bully).numbers("", "ring", CostRow::ring);
        } else if (wording().hasTwoCounts()) {
            table.numbers("", "with all types", this::ofAllTypes);
        }
        return table.build();
    }

    private Table byType() {
        Table.Columns<CostRow> table = table("Median messages of each type"
                + (wording().hasTwoCounts() ? ", counted or not" : ", ACKs not counted"));
        Set<String> types = new LinkedHashSet<>(types());
        rows.forEach(row -> types.addAll(row.typesExcludedByName()));
        for (String type : types) {
            ToDoubleFunction<ElectionCount> sent = count ->
                    count.counted().count(type) + count.excludedByName().count(type);
            table.numbers("", type, row -> messages(row.median(sent)));
        }
        return table.build();
    }

    private Value ofAllTypes(CostRow row) {
        return row.messages().isEmpty() ? Value.NONE : messages(row.median(ElectionCount::messagesOfAllTypes));
    }

    private static Value medianOf(String type, CostRow row) {
        return messages(row.median(count -> count.counted().count(type)));
    }

    private static Value messages(Optional<Double> number) {
        return number.map(each -> Value.of(each, each == Math.rint(each) ? 0 : 1))
                .orElse(Value.NONE);
    }

    private static Value loss(Trial.Setup setup) {
        return Value.of(setup.scenario().network().base().loss().share(), 4);
    }

    /// The numbers of both tables, for JSON.
    private Table sizes() {
        Table.Columns<CostRow> table = Table.of("sizes", "", rows)
                .numbers("live", "", CostRow::size)
                .numbers("loss", "", row -> loss(row.setup()))
                .numbers("runs", "", row -> row.trials().size())
                .numbers("agreed", "", CostRow::agreedRuns)
                .numbers("finished", "", row -> row.finished().size())
                .numbers("messages", "", row -> messages(row.messages().map(Summary::median)))
                .numbers("messagesMin", "", row -> messages(row.messages().map(Summary::min)))
                .numbers("messagesMax", "", row -> messages(row.messages().map(Summary::max)))
                .numbers("messagesOfAllTypes", "", this::ofAllTypes)
                .numbers("seconds", "", row -> row.seconds().map(seconds -> Value.of(seconds, 3)))
                .numbers("bully", "", CostRow::bully)
                .numbers("ring", "", CostRow::ring);
        types().forEach(type -> table.numbers("messages." + type, "", row -> medianOf(type, row)));
        return table.build();
    }

    private Table runs() {
        Table.Columns<Trial> table = Table.of("runs", "Runs", wording().trials())
                .numbers("live", "live", trial -> trial.setup().size())
                .numbers("loss", "loss", trial -> loss(trial.setup()))
                .numbers("seed", "seed", trial -> new Value.Whole(BigInteger.valueOf(trial.seed())))
                .numbers("agreed", "agreed", trial -> trial.hasAgreed() ? 1 : 0)
                .numbers(
                        "agreedAtEnd",
                        "agreed at end",
                        trial -> trial.hasAgreed() && trial.objection().isEmpty() ? 1 : 0)
                .numbers("seconds", "seconds", trial -> trial.secondsToAgree().map(seconds -> Value.of(seconds, 3)))
                .numbers(
                        "messages",
                        "messages",
                        trial -> trial.count()
                                .filter(count -> count.withholding().isEmpty())
                                .map(ElectionCount::messages));
        types().forEach(type -> table.numbers(
                "messages." + type,
                type,
                trial -> trial.count().map(count -> count.counted().count(type))));
        return table.numbers("finished", "finished", trial -> trial.isFinished() ? 1 : 0)
                .build();
    }

    private Chart chart() {
        Chart.Builder chart = Chart.titled(
                        "", "Messages by the number of live nodes", Axis.log("live nodes m"), Axis.log("messages"))
                .caption(
                        "The marks show the median of the finished elections, and the whiskers their range. On these axes, a steeper line grows with a higher power of m.");
        Collection<Collection<CostRow>> byLoss =
                Multimaps.index(rows, row -> row.setup().loss()).asMap().values();
        List<String> names = new ArrayList<>(List.of("bully", "ring"));
        rows.forEach(row -> names.add(label(row)));
        for (Collection<CostRow> sameLoss : byLoss) {
            List<CostRow> finished =
                    sameLoss.stream().filter(row -> row.messages().isPresent()).toList();
            if (!finished.isEmpty()) {
                chart.with(
                        measured(finished).withColour(Palette.ELECTIONS.numberOf(label(finished.getFirst()), names)));
            }
        }
        if (!wording().isComparable()) {
            return chart.build();
        }
        Collection<CostRow> sizes = byLoss.iterator().next();
        return chart.with(textbook("Bully at worst, m² + m", sizes, CostRow::bully)
                        .withColour(Palette.ELECTIONS.numberOf("bully", names)))
                .with(textbook("ring at worst, m(2m + 1)", sizes, CostRow::ring)
                        .withColour(Palette.ELECTIONS.numberOf("ring", names)))
                .build();
    }

    private String label(CostRow row) {
        return row.setup().lossText().map(loss -> loss + " loss").orElse(name);
    }

    private Series measured(List<CostRow> finished) {
        List<Summary> messages =
                finished.stream().flatMap(row -> row.messages().stream()).toList();
        return Series.estimates(
                label(finished.getFirst()),
                values(finished, CostRow::size),
                values(messages, Summary::median),
                values(messages, Summary::min),
                values(messages, Summary::max));
    }

    private static Series textbook(String label, Collection<CostRow> sizes, ToDoubleFunction<CostRow> formula) {
        double[] x = values(sizes, CostRow::size);
        double[] y = values(sizes, formula);
        return x.length == 1 ? Series.points(label, x, y) : Series.line(label, x, y);
    }

    private static <T> double[] values(Collection<T> items, ToDoubleFunction<T> value) {
        return items.stream().mapToDouble(value).toArray();
    }
}
