package dsim.scenarios.request.editing;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.collect.Lists;
import com.google.common.collect.Multimaps;
import com.google.common.primitives.Longs;
import dsim.algorithms.lab.Input;
import dsim.algorithms.lab.Input.Places;
import dsim.document.Numbers;
import dsim.scenarios.compile.Edit;
import dsim.scenarios.compile.ShortOption;
import dsim.scenarios.request.OptionErrors;
import dsim.scenarios.request.Request;
import dsim.scenarios.request.Setting;
import dsim.scenarios.yaml.ValueList;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/// Turns the [inputs][InputOptions] of a command line into settings, and refuses an invalid value under its option.
/// Lists set the nodes first. The parameters follow, and then the other inputs, whose meaning may depend on both: a
/// starter may be an identifier.
public final class InputReader {

    private final Request request;
    private final InputOptions inputs;

    public InputReader(Request request) {
        this.request = request;
        this.inputs = new InputOptions(request.tree());
    }

    /// The request with one node for each value of a list among the options of a command line.
    public Request withListedNodes(List<Edit.Given> options) {
        return new SetOrder(request, edited -> new InputReader(edited).withLists(options)).combined();
    }

    private Request withLists(List<Edit.Given> options) {
        Set<String> names = new HashSet<>(Lists.transform(options, Edit.Given::option));
        if (request.edits().stream().anyMatch(edit -> edit.path().endsWith(".count"))) {
            names.add(ShortOption.NODES.flag());
        }
        List<Setting> nodes = new ArrayList<>();
        options.stream()
                .filter(given -> !given.value().isBlank())
                .forEach(given -> blaming(given, () -> nodes.addAll(inputs.listedNodes(given, names))));
        return request.with(Setting.fixed(nodes));
    }

    /// Adds the settings of inputs to the settings of parameters.
    ///
    /// @param uses all uses of the inputs
    /// @param latency the value of `--latency`
    public List<Setting> complete(
            List<Setting> parameters, List<Edit.Given> uses, Optional<String> latency, Predicate<Edit.Given> mayVary) {
        parameters.forEach(parameter -> blaming(parameter.given(), () -> checkLimit(parameter.given(), parameters)));
        uses.forEach(use -> blaming(use, () -> checkArgument(!use.value().isBlank(), "the value is missing")));
        List<Setting> settings = withImplied(parameters);
        if (!uses.isEmpty()) {
            Request withParameters = request.with(Setting.fixed(settings));
            OptionErrors.refuseValues(withParameters, withParameters.read());
            InputReader reader = new InputReader(withParameters);
            for (List<Edit.Given> ofOption :
                    Multimaps.asMap(Multimaps.index(uses, Edit.Given::option)).values()) {
                settings.addAll(reader.read(ofOption, latency, parameters, mayVary.test(ofOption.getFirst())));
            }
        }
        return withImplied(settings);
    }

    /// Reads all uses of one input.
    private List<Setting> read(
            List<Edit.Given> uses, Optional<String> latency, List<Setting> parameters, boolean isSweep) {
        List<Setting> settings = new ArrayList<>();
        if (inputs.setsClocks(uses.getFirst().option())) {
            ClockInput clocks = new ClockInput(request);
            uses.forEach(use -> blaming(use, () -> clocks.add(use)));
            blaming(uses.getFirst(), () -> settings.addAll(clocks.settings(latency, parameters)));
            if (!uses.stream().allMatch(this::isSaved)) {
                blaming(uses.getFirst(), clocks::refuseClockFaces);
            }
            return settings;
        }
        for (int i = 0; i < uses.size(); i++) {
            int repetition = i;
            blaming(uses.get(i), () -> settings.addAll(inputs.read(uses.get(repetition), repetition, isSweep)));
            if (!isSaved(uses.get(i))) {
                blaming(uses.get(i), () -> inputs.refuseAmbiguous(uses.get(repetition)));
            }
        }
        return settings;
    }

    /// Whether an option comes from a saved run, in which it keeps the meaning that it had.
    private boolean isSaved(Edit.Given option) {
        return request.source().options().repeats(option);
    }

    private List<Setting> withImplied(List<Setting> settings) {
        List<Setting> all = new ArrayList<>(settings);
        for (Setting setting : settings) {
            for (Setting implied : inputs.impliedBy(setting.given())) {
                boolean isSet = all.stream().anyMatch(implied::overlaps)
                        || request.edits().stream()
                                .anyMatch(edit -> implied.paths().stream().anyMatch(edit::isWithin));
                if (!isSet) {
                    all.add(implied);
                }
            }
        }
        return all;
    }

    private void checkLimit(Edit.Given given, List<Setting> parameters) {
        Optional<Input> input = request.lab().flatMap(lab -> lab.input(given.option()));
        if (input.map(Input::places).orElse(null) instanceof Places.UpTo limit
                && !isSet(limit.overridingParameter(), parameters)) {
            for (String value : ValueList.split(given.value())) {
                Long number = Longs.tryParse(value);
                checkArgument(
                        number == null || number <= limit.max(),
                        "this lab goes only up to %s",
                        Numbers.grouped(limit.max()));
            }
        }
    }

    /// Whether the scenario or an option sets a parameter.
    private boolean isSet(String parameter, List<Setting> parameters) {
        return inputs.setsParameter(parameter)
                || parameters.stream().anyMatch(each -> each.given().option().equals("--" + parameter));
    }

    private void blaming(Edit.Given given, Runnable reading) {
        try {
            reading.run();
        } catch (IllegalArgumentException e) {
            throw OptionErrors.refusal(request, List.of(given), String.valueOf(e.getMessage()));
        }
    }
}
