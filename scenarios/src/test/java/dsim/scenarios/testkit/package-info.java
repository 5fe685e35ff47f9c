/// Helps tests to call commands, to set up labs, and to read the pages of the manual.
///
/// `DocsTest` treats the code blocks of a [dsim.scenarios.testkit.Page] as follows:
///
/// - In a block marked `sh`, it runs each line that calls dsim. It expects exit code 0, unless a comment such as
///   `# exit 1` names another code. If a command would never end, or needs the packaged jar, only its options are
///   checked. It refuses to run a command that could reach another machine, so put those commands into a block marked
///   `text`.
/// - An earlier command on the page must have printed each line of a block marked `output`, except lines with `...`.
/// - A block that begins with `# file: NAME` is written to that file.
/// - A block marked `java` is compiled.
/// - A block that begins with `// from:` must match a file of the project that `dsim new algorithm broadcast` creates.
///   A block that begins with `// file:` or `// in FILE` is added to that project and compiled.
package dsim.scenarios.testkit;
