package dsim.scenarios.storage;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.program.process.ProgramVersion;
import dsim.scenarios.run.record.BrokenRecordException;
import dsim.scenarios.run.record.JsonReader;
import dsim.scenarios.storage.migration.DefinitionMigration;
import dsim.scenarios.storage.migration.EarlierRelease;
import dsim.scenarios.storage.migration.LogMigration;
import dsim.scenarios.storage.migration.StepMigration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.UnaryOperator;

/// The release and build that wrote a file, as the file states them.
///
/// @param format the version of the format that it was written in
/// @param revisions see [Correction#revisions]
/// @param programs the programs of the run, if it has any
public record Origin(
        long format, Build build, ImmutableMap<String, Integer> revisions, Optional<ProgramVersion> programs) {

    /// The version of the format in which records, recordings and journals are written.
    private static final int FORMAT = 3;

    /// The first format in which a record or recording without a hash is invalid.
    private static final int FORMAT_ALWAYS_HASHED = 3;

    /// The last revision of dsim in which no live run gave its clocks their offsets.
    private static final int WITHOUT_LIVE_OFFSETS = 17;

    /// The origin of a new file about a run.
    public static Origin of(Build build, Scenario scenario) {
        return new Origin(FORMAT, build, Correction.revisions(scenario), ProgramVersion.of(scenario));
    }

    /// The origin of a new file that only the same build continues.
    public static Origin of(Build build) {
        return new Origin(FORMAT, build, ImmutableMap.of(), Optional.empty());
    }

    /// The fields with which a file begins.
    ///
    /// @param formatField the name of the first one, which has the version of the format
    public ImmutableMap<String, Object> json(String formatField) {
        ImmutableMap.Builder<String, Object> fields = ImmutableMap.<String, Object>builder()
                .put(formatField, format)
                .put("dsim", build.release())
                .put("build", build.fingerprint())
                .put("revisions", revisions);
        programs.ifPresent(version -> fields.put("programs", version.json()));
        return fields.buildOrThrow();
    }

    /// Parses the output of [#json].
    ///
    /// @throws BrokenRecordException if a field is invalid
    public static Origin parse(Map<?, ?> fields, String formatField) throws BrokenRecordException {
        long format = JsonReader.number(fields, formatField, Integer.MAX_VALUE);
        if (format == 0) {
            throw new BrokenRecordException("there is no format 0");
        }
        ImmutableMap.Builder<String, Integer> revisions = ImmutableMap.builder();
        if (format <= FORMAT && fields.get("revisions") instanceof Map<?, ?> stored) {
            for (Object owner : stored.keySet()) {
                revisions.put(owner.toString(), (int) JsonReader.number(stored, owner.toString(), Integer.MAX_VALUE));
            }
        }
        Build build = new Build(
                JsonReader.text(fields, "dsim"), fields.get("build") instanceof String fingerprint ? fingerprint : "");
        return new Origin(format, build, revisions.buildOrThrow(), ProgramVersion.parse(fields.get("programs")));
    }

    /// Whether the file is of a later release than a build that reads it.
    public boolean isLaterThan(Build reader) {
        return format > FORMAT || build.isLaterThan(reader);
    }

    /// Refuses the file of a later release.
    ///
    /// @throws BrokenRecordException if it is one
    public void requireReadableBy(Build reader) throws BrokenRecordException {
        if (isLaterThan(reader)) {
            throw new BrokenRecordException("it was written by a later release (dsim " + build.release() + ", format "
                    + format + "); this is dsim " + reader.release() + " with formats up to " + FORMAT
                    + ": upgrade dsim");
        }
    }

    /// Whether a missing hash proves that the file was modified.
    public boolean isAlwaysHashed() {
        return format >= FORMAT_ALWAYS_HASHED;
    }

    /// The definition of a scenario in a file of this origin, as the current format has it.
    public String definition(String stored) {
        return DefinitionMigration.of(stored, format, revisions, predatesTcpTimeout());
    }

    /// Whether the file is of a release in which scenarios could not say when connections give up.
    public boolean predatesTcpTimeout() {
        return new Build("0.5.0", "").isLaterThan(build);
    }

    /// Whether the file is of a release that lengthened a run only if an added fault began after its end.
    public boolean predatesLengthenedRuns() {
        return new Build("0.12.0", "").isLaterThan(build);
    }

    /// Whether the file is of a release that postponed a fault or a request even if the user had set its time.
    public boolean predatesKeptTimes() {
        return new Build("0.13.0", "").isLaterThan(build);
    }

    /// Whether the file is of a release in which an added fault could change the random faults, or take a planned
    /// restart.
    public boolean predatesKeptFaults() {
        return new Build("0.14.0", "").isLaterThan(build);
    }

    /// Whether the file is of a release in which the time limit of a lab did not grow with the size of its file.
    public boolean predatesGrowingLimits() {
        return new Build("0.17.0", "").isLaterThan(build);
    }

    /// Whether the file is of a release in which another node replaced a chosen starter that was down.
    public boolean predatesKeptStarters() {
        return new Build("0.17.0", "").isLaterThan(build);
    }

    /// Whether the file is of a release in which the textbook's Bully could crash a follower, or ask a dead starter.
    public boolean predatesFittedCoordinators() {
        return new Build("0.18.0", "").isLaterThan(build);
    }

    /// Whether the file is of a release in which a lab could end while a client was still waiting.
    public boolean predatesAwaitedClients() {
        return new Build("0.18.0", "").isLaterThan(build);
    }

    /// Whether the file is of a release in which recordings lacked the local ports of calls.
    public boolean predatesLocalPorts() {
        return new Build("0.24.0", "").isLaterThan(build);
    }

    /// Whether the file is of a release in which live runs ignored the offsets of a scenario's clocks.
    public boolean predatesLiveOffsets() {
        return revisions.getOrDefault("dsim", 0) <= WITHOUT_LIVE_OFFSETS;
    }

    /// Whether a line of an event log of this origin, and a current line, describe the same event.
    public BiPredicate<String, String> sameEvent() {
        return LogMigration.sameEvent(format);
    }

    /// Converts the steps of one recording of this origin, in their order, to the current format.
    public UnaryOperator<Map<?, ?>> stepReader() {
        return StepMigration.from(format);
    }

    /// The corrections to a scenario's runs since the file was written.
    public ImmutableList<Correction> corrections(Scenario scenario) {
        return Correction.since(revisions, scenario);
    }

    /// The known reasons why a scenario may now have other events than it had, one clause each.
    public ImmutableList<String> causes(Scenario scenario) {
        ImmutableList.Builder<String> causes = ImmutableList.builder();
        earlierRelease().flatMap(EarlierRelease::obstacle).ifPresent(causes::add);
        corrections(scenario).stream()
                .filter(correction -> correction.revision().changesEvents() || correction.mayMoveEndOf(scenario))
                .forEach(correction -> causes.add("corrected since: " + correction));
        Correction.revisions(scenario).forEach((owner, current) -> {
            if (Objects.requireNonNullElse(revisions.get(owner), current) > current) {
                causes.add("it was recorded with revision " + revisions.get(owner) + " of " + owner
                        + ", and this is revision " + current);
            }
        });
        return causes.addAll(programChanges(scenario)).build();
    }

    /// How the programs of a scenario, or their languages, have changed since the file was written, one clause each.
    public ImmutableList<String> programChanges(Scenario scenario) {
        return programs.flatMap(then -> ProgramVersion.of(scenario).map(then::changesIn))
                .orElse(ImmutableList.of());
    }

    /// Whether a scenario leads to any of the files that the programs had. A module compiles in every directory.
    public boolean findsPrograms(Scenario scenario) {
        return programs.flatMap(then -> ProgramVersion.of(scenario).map(then::sharesFileWith))
                .orElse(false);
    }

    private Optional<EarlierRelease> earlierRelease() {
        return EarlierRelease.of(format, build.release());
    }

    /// The program that reproduces the file, such as `dsim 0.1.0, commit f74f4d45`.
    @Override
    public String toString() {
        return earlierRelease()
                        .map(release -> "dsim " + build.release() + ", commit " + release.commit())
                        .orElseGet(build::toString)
                + programs.map(then -> ", with " + then.languagesInWords() + " and the files as they were")
                        .orElse("");
    }
}
