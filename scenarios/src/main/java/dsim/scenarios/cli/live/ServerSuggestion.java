package dsim.scenarios.cli.live;

import com.google.common.collect.ImmutableList;
import dsim.actor.Address;
import dsim.algorithm.AlgorithmDefinition;
import dsim.algorithm.LiveModeDefinition;
import dsim.document.Command;
import dsim.scenarios.cli.console.Console;
import dsim.scenarios.request.editing.ParamOption;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Finds the `serve` command that a client without a server needs.
final class ServerSuggestion {

    private ServerSuggestion() {}

    private record Server(AlgorithmDefinition<?, ?, ?> algorithm, LiveModeDefinition<?, ?, ?> mode) {

        /// Whether the server offers the same choice, such as a transport or a dialect. Numbers and times concern only
        /// the client.
        boolean offers(String parameter, String word) {
            return Stream.concat(ParamOption.of(algorithm.config()).stream(), ParamOption.of(mode.options()).stream())
                    .anyMatch(param ->
                            param.name().equals(parameter) && param.choices().contains(word));
        }
    }

    /// The command with the client's word, or else the first command with the client's messages.
    ///
    /// @param choices the values that the user has given to the client, by parameter
    static Optional<Command> of(
            Console console,
            AlgorithmDefinition<?, ?, ?> client,
            String word,
            Address endpoint,
            Map<String, String> choices) {
        return console.algorithms().names().stream()
                .map(name -> console.algorithms().algorithm(name).orElseThrow())
                .filter(other -> other.messageTypes().equals(client.messageTypes()))
                .flatMap(other -> other.liveModes().stream().map(mode -> new Server(other, mode)))
                .filter(server -> server.mode().command() == LiveModeDefinition.Command.SERVE)
                .min(Comparator.comparing(server -> !server.mode().word().equals(word)))
                .map(server -> console.call().with(arguments(server, endpoint, choices)));
    }

    private static ImmutableList<String> arguments(Server server, Address endpoint, Map<String, String> choices) {
        ImmutableList.Builder<String> arguments = ImmutableList.builder();
        arguments.add("serve", server.mode().word(), "--port", Integer.toString(endpoint.port()));
        choices.forEach((parameter, word) -> {
            if (server.offers(parameter, word)) {
                arguments.add("--" + parameter, word);
            }
        });
        return arguments.build();
    }
}
