package dsim.algorithm;

import com.google.common.collect.ImmutableList;
import dsim.actor.Address;
import dsim.document.Table;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;

/// The look of a node in the player and in animations: a label, and optional parts. Immutable; a method with parameters
/// returns a copy with that part, and the one without returns the part.
///
/// ```java
/// Appearance.of("follows p7").group("followers of p7", Meaning.SETTLED).pointer(leader)
/// ```
///
/// An address that is no node, such as the address of a key, can have an appearance too. It is a mark on the ring if it
/// has a [#turn]. If it has only a [#path], its label stands in the middle of the picture. If it has neither, its first
/// [table][#tables] is a card below the nodes. The cards form a chain, in which a card without a [#pointer] has a
/// broken link.
///
/// @see Algorithm.Builder#appearances
public final class Appearance {

    /// The kind of state that the nodes of a group are in. Each meaning has the same colour on every page.
    public enum Meaning {
        /// The node has a privilege, such as a lock. Green, like the holder of a role.
        LEADING,
        /// The node has reached its goal, or follows a leader. Blue.
        SETTLED,
        /// The node has not reached its goal yet: it elects, downloads, waits or lags behind. Yellow.
        PENDING,
        /// The node or mark stands out, such as a clock that is ahead, or the latest lookup. Pink.
        NOTABLE,
        /// The node takes no part. Grey, like a node that is down.
        ABSENT
    }

    private final String label;
    private String details = "";
    private double share;
    private String group = "";
    private Optional<Meaning> meaning = Optional.empty();
    private boolean isWrong;
    private Optional<Address> pointer = Optional.empty();
    private OptionalDouble turn = OptionalDouble.empty();
    private ImmutableList<Address> path = ImmutableList.of();
    private ImmutableList<String> pathLabels = ImmutableList.of();
    private String cellsTitle = "";
    private ImmutableList<String> cells = ImmutableList.of();
    private int marked;
    private String name = "";
    private String news = "";
    private String caption = "";
    private Optional<Sketch> sketch = Optional.empty();
    private ImmutableList<Address> links = ImmutableList.of();
    private ImmutableList<Table> tables = ImmutableList.of();
    private ImmutableList<Appearance> stages = ImmutableList.of();

    private Appearance(String label) {
        this.label = label;
    }

    /// A node with a few words beside it; they may be empty.
    public static Appearance of(String label) {
        return new Appearance(label);
    }

    private Appearance copy() {
        Appearance copy = new Appearance(label);
        copy.details = details;
        copy.share = share;
        copy.group = group;
        copy.meaning = meaning;
        copy.isWrong = isWrong;
        copy.pointer = pointer;
        copy.turn = turn;
        copy.path = path;
        copy.pathLabels = pathLabels;
        copy.cellsTitle = cellsTitle;
        copy.cells = cells;
        copy.marked = marked;
        copy.name = name;
        copy.news = news;
        copy.caption = caption;
        copy.sketch = sketch;
        copy.links = links;
        copy.tables = tables;
        copy.stages = stages;
        return copy;
    }

    public String label() {
        return label;
    }

    /// Internal: gives `dsim replay --until` a longer text to show instead of the label.
    public Appearance details(String text) {
        Appearance copy = copy();
        copy.details = text;
        return copy;
    }

    /// Internal: the longer text, or else the label.
    public String details() {
        return details.isEmpty() ? label : details;
    }

    /// Fills the node from below: 0 or less is empty, 1 or more is full.
    public Appearance share(double filled) {
        Appearance copy = copy();
        copy.share = filled > 0 ? Math.min(1, filled) : 0;
        return copy;
    }

    public double share() {
        return share;
    }

    /// Colours the node. Nodes with the same words have the same colour, and the legend counts them.
    public Appearance group(String words) {
        Appearance copy = copy();
        copy.group = words;
        copy.meaning = Optional.empty();
        copy.isWrong = false;
        return copy;
    }

    /// Like [#group(String)], but the meaning chooses the colour.
    public Appearance group(String words, Meaning ofWords) {
        Appearance copy = group(words);
        copy.meaning = Optional.of(ofWords);
        return copy;
    }

    public Optional<Meaning> meaning() {
        return meaning;
    }

    public String group() {
        return group;
    }

    /// Assigns a colour like [#group(String)], and highlights the state as wrong.
    public Appearance wrong(String words) {
        Appearance copy = group(words);
        copy.isWrong = true;
        return copy;
    }

    public boolean isWrong() {
        return isWrong;
    }

    /// Draws an arrow to another node, such as a leader or a successor.
    public Appearance pointer(Address node) {
        Appearance copy = copy();
        copy.pointer = Optional.of(node);
        return copy;
    }

    public Optional<Address> pointer() {
        return pointer;
    }

    /// Places it on a ring. A node has its last place throughout the run, and a mark moves.
    ///
    /// @param share of a full turn, clockwise from the top
    public Appearance turn(double share) {
        Appearance copy = copy();
        copy.turn = OptionalDouble.of(Double.isFinite(share) ? share - Math.floor(share) : 0);
        return copy;
    }

    public OptionalDouble turn() {
        return turn;
    }

    /// Draws bold arrows from each of some nodes or marks to the next, such as the way of a lookup.
    public Appearance path(List<Address> stops) {
        Appearance copy = copy();
        copy.path = ImmutableList.copyOf(stops);
        return copy;
    }

    public ImmutableList<Address> path() {
        return path;
    }

    /// Writes a few words on each arrow of the [#path], in the order of the arrows.
    public Appearance pathLabels(List<String> words) {
        Appearance copy = copy();
        copy.pathLabels = ImmutableList.copyOf(words);
        return copy;
    }

    public ImmutableList<String> pathLabels() {
        return pathLabels;
    }

    /// Gives the node a row of cells, such as a log. The rows of all nodes are aligned, and equal texts have the same
    /// colour.
    ///
    /// @param title what the cells and their marking mean
    /// @param texts of at most four characters each
    /// @param markedCount how many of the first cells are filled
    public Appearance cells(String title, List<String> texts, int markedCount) {
        Appearance copy = copy();
        copy.cellsTitle = title;
        copy.cells = ImmutableList.copyOf(texts);
        copy.marked = markedCount;
        return copy;
    }

    public ImmutableList<String> cells() {
        return cells;
    }

    public String cellsTitle() {
        return cellsTitle;
    }

    public int marked() {
        return marked;
    }

    /// Draws a line to each neighbour in an overlay. A line stays as long as one of its two nodes lists the other.
    public Appearance links(Collection<Address> neighbours) {
        Appearance copy = copy();
        copy.links = ImmutableList.copyOf(neighbours);
        return copy;
    }

    public ImmutableList<Address> links() {
        return links;
    }

    /// Gives the node small tables, such as its routing table. The player shows them when the reader selects the node.
    public Appearance tables(List<Table> state) {
        Appearance copy = copy();
        copy.tables = ImmutableList.copyOf(state);
        return copy;
    }

    public ImmutableList<Table> tables() {
        return tables;
    }

    /// Names another program of a live run, for the whole run. Addresses with the same name are drawn as one node.
    public Appearance name(String program) {
        Appearance copy = copy();
        copy.name = program;
        return copy;
    }

    public String name() {
        return name;
    }

    /// Shows the working of a single event, such as the rounds of a calculation. The player steps through these looks
    /// before it shows this appearance. The first stages of all nodes and marks are one step, and so on. A stage's
    /// [#news] is the caption of its step.
    public Appearance stages(List<Appearance> before) {
        Appearance copy = copy();
        copy.stages = ImmutableList.copyOf(before);
        return copy;
    }

    /// Gives this change a step in the player, although the narration does not mention it. An empty caption adds no
    /// step.
    public Appearance step(String caption) {
        return caption.isEmpty() ? this : stages(List.of(news(caption)));
    }

    public ImmutableList<Appearance> stages() {
        return stages;
    }

    /// Makes this change a chapter to which the player can jump, with a sentence without a full stop.
    public Appearance news(String sentence) {
        Appearance copy = copy();
        copy.news = sentence;
        return copy;
    }

    public String news() {
        return news;
    }

    /// Gives the player a sentence to show instead of the narration's sentence, for example with rounded numbers.
    public Appearance caption(String sentence) {
        Appearance copy = copy();
        copy.caption = sentence;
        return copy;
    }

    /// Internal: empty if the player shows the narration's sentence.
    public String caption() {
        return caption;
    }

    /// Gives one of the [#stages] a small table, which stands beside the nodes during that step.
    ///
    /// @param markedRow the position of the highlighted row, from 0
    public Appearance sketch(Table table, int markedRow) {
        return sketch(new Sketch.Rows(table, ImmutableList.of(markedRow)));
    }

    /// Internal: gives one of the [#stages] a drawing.
    public Appearance sketch(Sketch drawing) {
        Appearance copy = copy();
        copy.sketch = Optional.of(drawing);
        return copy;
    }

    /// Internal: the drawing of a stage.
    public Optional<Sketch> sketch() {
        return sketch;
    }
}
