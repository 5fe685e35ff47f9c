package dsim.scenarios.cli.replay;

import dsim.scenarios.replay.Consent;
import picocli.CommandLine.Option;

/// The option without which a record starts no program.
public final class ProgramConsent {

    @Option(
            names = Consent.OPTION,
            description =
                    "Allows dsim to run the programs and Java files that a record names. They run with your rights.")
    private boolean isGiven;

    public Consent get() {
        return new Consent(isGiven);
    }
}
