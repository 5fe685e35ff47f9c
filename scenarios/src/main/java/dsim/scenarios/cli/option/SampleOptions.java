package dsim.scenarios.cli.option;

import com.google.common.collect.ImmutableList;
import dsim.document.Numbers;
import dsim.reports.stats.Tally;
import dsim.reports.table.DecimalMark;
import dsim.reports.table.NumberColumns;
import dsim.reports.table.NumberSample;
import dsim.scenarios.cli.console.Console;
import dsim.scenarios.cli.console.UsageException;
import dsim.scenarios.diagram.GraphMl;
import dsim.scenarios.study.EdgeList;
import dsim.scenarios.study.GraphDegrees;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The options that say how a file holds a sample of numbers. */
public final class SampleOptions {

    private static final int MEBIBYTES = 256;

    @Option(
            names = "--column",
            paramLabel = "NAME|N",
            description = "The column of the values, by name or number from 1; all for every cell.")
    private Optional<String> column = Optional.empty();

    @Option(names = "--counts", description = "Expects a value and its count in each line.")
    private boolean counts;

    @Option(names = "--edges", description = "Expects an edge in each line, and takes the degrees of the nodes.")
    private boolean edges;

    @Option(
            names = "--decimal",
            paramLabel = "point|comma",
            description = "The decimal mark, if the numbers do not show it.")
    private Optional<String> decimal = Optional.empty();

    /** The values of a file, and a line on what was read. */
    public record Sample(Tally tally, String summary) {}

    /**
     * Reads a file.
     *
     * @param areWhole whether values must be integers
     * @throws UsageException if it is invalid or has two readings
     */
    public Sample read(Console console, String file, boolean areWhole) {
        return InputFile.parsed(file, () -> parse(console, file, areWhole));
    }

    private Sample parse(Console console, String file, boolean areWhole) {
        boolean isColumn = counts || column.isPresent();
        if (edges && isColumn) {
            throw new UsageException("--edges cannot be combined with --counts or --column");
        }
        Optional<DecimalMark> mark = decimal.map(SampleOptions::mark);
        String text = new InputFile(
                        console,
                        file,
                        MEBIBYTES,
                        "expected numbers, or with --counts a value and its count in each line")
                .text();
        try {
            if (GraphMl.isGraphMl(text)) {
                return sample(GraphDegrees.of(GraphMl.read(text)));
            } else if (edges || !isColumn && EdgeList.isEdgeList(text)) {
                return sample(EdgeList.degrees(text));
            }
            NumberSample numbers = new NumberSample(NumberColumns.find(text, column, counts, mark), areWhole);
            if (numbers.errors() > 0) {
                throw new UsageException(
                        file + ": " + Numbers.counted(numbers.errors(), "problem"),
                        numbers.mistakes().lines().collect(ImmutableList.toImmutableList()));
            }
            return new Sample(
                    counts ? Tally.ofCounts(numbers.counts()) : Tally.of(numbers.values()), numbers.summary());
        } catch (IllegalArgumentException e) {
            throw new UsageException(file + ": " + e.getMessage());
        }
    }

    private static Sample sample(GraphDegrees degrees) {
        return new Sample(degrees.tally(), degrees.summary());
    }

    private static DecimalMark mark(String given) {
        return switch (given) {
            case "point", "." -> DecimalMark.POINT;
            case "comma", "," -> DecimalMark.COMMA;
            default -> throw new UsageException("--decimal " + given + ": expected point or comma");
        };
    }

    /** The options as they were given. */
    public ImmutableList<String> arguments() {
        ImmutableList.Builder<String> arguments = ImmutableList.builder();
        column.ifPresent(given -> arguments.add("--column", given));
        decimal.ifPresent(given -> arguments.add("--decimal", given));
        if (counts || edges) {
            arguments.add(counts ? "--counts" : "--edges");
        }
        return arguments.build();
    }
}
