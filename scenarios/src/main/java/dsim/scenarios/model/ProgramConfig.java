package dsim.scenarios.model;

/// Marks the configuration of a group whose nodes run programs in processes of their own, in the place of actors.
public interface ProgramConfig {

    /// The key of the group that names the program, such as `python`.
    default String key() {
        return "program";
    }
}
