package dsim.document;

import com.google.common.collect.ImmutableList;

/// Boxes and arrows, which a lab has placed. Pages and SVG files draw the diagram. Other formats leave it out, so a
/// table beside it contains the data.
///
/// @param title names the figure's file, so it contains no number
/// @param caption how to read the diagram
/// @param links in the order in which they are drawn; boxes cover all links
public record BoxDiagram(String title, String caption, ImmutableList<Box> boxes, ImmutableList<Link> links)
        implements Section {

    /// A box that is large enough for its lines. The unit is a pixel, and the origin may be anywhere.
    ///
    /// @param x the position of its centre, from left to right
    /// @param y the position of its centre, from top to bottom
    /// @param widthMin gives the boxes of a column one width
    public record Box(double x, double y, double widthMin, Tone tone, ImmutableList<String> lines) {

        public Box(double x, double y, double widthMin, Tone tone, String... lines) {
            this(x, y, widthMin, tone, ImmutableList.copyOf(lines));
        }
    }

    /// The meaning of a box, which decides its colour.
    public enum Tone {
        /// Text without a frame.
        HEADING,
        PLAIN,
        HIGHLIGHTED,
        PASSED,
        FAILED
    }

    /// A straight line between two boxes.
    ///
    /// @param label stands on the right, as seen from the start; may be empty
    public record Link(Box from, Box to, Stroke stroke, String label) {}

    /// The look of a link.
    public enum Stroke {
        FAINT_LINE,
        ARROW,
        DASHED_ARROW
    }
}
