/**
 * Helps tests to call commands, to set up labs, and to read the pages of the manual.
 *
 * <p>{@code DocsTest} treats the code blocks of a {@link dsim.scenarios.testkit.Page} as follows:
 *
 * <ul>
 *   <li>In a block marked {@code sh}, it runs each line that calls dsim. It expects exit code 0, unless a comment such as
 *       {@code # exit 1} names another code. If a command would never end, or needs the packaged jar, only its options are checked.
 *       It refuses to run a command that could reach another machine, so put those commands into a block marked {@code text}.
 *   <li>An earlier command on the page must have printed each line of a block marked {@code output}, except lines with {@code ...}.
 *   <li>A block that begins with {@code # file: NAME} is written to that file.
 *   <li>A block marked {@code java} is compiled.
 *   <li>A block that begins with {@code // from:} must match a file of the project that {@code dsim new algorithm broadcast} creates.
 *       A block that begins with {@code // file:} or {@code // in FILE} is added to that project and compiled.
 * </ul>
 */
package dsim.scenarios.testkit;
