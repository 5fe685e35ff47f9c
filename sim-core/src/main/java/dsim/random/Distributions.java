package dsim.random;

/// Converts 64 random bits, a draw, to a random number of a distribution. If a method needs more bits (about once in a
/// hundred calls), it derives them from the draw. All results are identical on every machine.
///
/// Exponential and normal numbers are made by the ziggurat of 256 layers (G. Marsaglia, W. W. Tsang, _The Ziggurat
/// Method for Generating Random Variables_, J. Statistical Software 5(8), 2000). Unlike there, layer, sign and position
/// come from separate bits (J. A. Doornik, 2005), and the position has 53 bits.
public final class Distributions {

    private static final double UNIT = 0x1p-53;
    private static final int POSITION = 11;
    private static final int LAYERS = 256;
    private static final int LAYER = LAYERS - 1;
    private static final int SIGN = 1 << 8;

    private static final Ziggurat EXPONENTIAL = Ziggurat.ofExponential();
    private static final Ziggurat NORMAL = Ziggurat.ofNormal();

    private Distributions() {}

    /// A double in [0, 1): the upper 53 bits of the draw.
    public static double unit(long draw) {
        return (draw >>> POSITION) * UNIT;
    }

    /// Converts a probability to a limit for [#isBelow].
    ///
    /// @param probability 0 (never) to 1 (always)
    /// @throws IllegalArgumentException if it is out of range
    public static long limit(double probability) {
        if (!(probability >= 0 && probability <= 1)) {
            throw new IllegalArgumentException("a probability must be 0 to 1, not " + probability);
        }
        return (long) StrictMath.ceil(probability * 0x1p53);
    }

    /// Whether [#unit] of the draw is less than a probability, given by its [#limit].
    public static boolean isBelow(long draw, long limit) {
        return draw >>> POSITION < limit;
    }

    /// Returns true with a probability.
    ///
    /// @param probability 0 (never) to 1 (always)
    /// @throws IllegalArgumentException if the probability is out of range
    public static boolean chance(long draw, double probability) {
        if (!(probability >= 0 && probability <= 1)) {
            throw new IllegalArgumentException("a probability must be 0 to 1, not " + probability);
        }
        return unit(draw) < probability;
    }

    /// A uniform number in [0, bound) without bias (D. Lemire, _Fast Random Integer Generation in an Interval_, ACM
    /// TOMACS 29(1), 2019).
    ///
    /// @param bound at least 1
    /// @throws IllegalArgumentException if the bound is less
    public static long below(long draw, long bound) {
        if (bound <= 0) {
            throw new IllegalArgumentException("a bound must be at least 1, not " + bound);
        }
        long bits = draw;
        long fraction = bits * bound;
        if (Long.compareUnsigned(fraction, bound) < 0) {
            long surplus = Long.remainderUnsigned(-bound, bound);
            for (int k = 1; Long.compareUnsigned(fraction, surplus) < 0; k++) {
                bits = StreamKey.further(draw, k);
                fraction = bits * bound;
            }
        }
        return Math.multiplyHigh(bits, bound) + ((bits >> 63) & bound);
    }

    /// A uniform number from lo to hi, both inclusive.
    ///
    /// @throws IllegalArgumentException if lo is more than hi
    public static long between(long draw, long lo, long hi) {
        if (lo > hi) {
            throw new IllegalArgumentException("a range must be ascending, not from " + lo + " to " + hi);
        }
        long size = hi - lo + 1;
        if (size > 0) {
            return lo + below(draw, size);
        }
        long above = draw;
        for (int k = 1; Long.compareUnsigned(above, hi - lo) > 0; k++) {
            above = StreamKey.further(draw, k);
        }
        return lo + above;
    }

    /// An exponentially distributed number with mean 1.
    public static double exponential(long draw) {
        int layer = (int) draw & LAYER;
        long position = draw >>> POSITION;
        return position < EXPONENTIAL.inside[layer]
                ? position * EXPONENTIAL.width[layer]
                : exponentialAtEdge(draw, layer, position);
    }

    private static double exponentialAtEdge(long draw, int firstLayer, long firstPosition) {
        int layer = firstLayer;
        long position = firstPosition;
        double beyond = 0;
        for (int k = 1; ; k += 2) {
            double x = position * EXPONENTIAL.width[layer];
            if (position < EXPONENTIAL.inside[layer]) {
                return beyond + x;
            } else if (layer == 0) {
                beyond += EXPONENTIAL.tail;
            } else if (EXPONENTIAL.height(layer, unit(StreamKey.further(draw, k))) < StrictMath.exp(-x)) {
                return beyond + x;
            }
            long bits = StreamKey.further(draw, k + 1);
            layer = (int) bits & LAYER;
            position = bits >>> POSITION;
        }
    }

    /// A normally distributed number with mean 0 and standard deviation 1.
    public static double gaussian(long draw) {
        int layer = (int) draw & LAYER;
        long position = draw >>> POSITION;
        double size = position < NORMAL.inside[layer]
                ? position * NORMAL.width[layer]
                : gaussianAtEdge(draw, layer, position);
        return (draw & SIGN) == 0 ? size : -size;
    }

    private static double gaussianAtEdge(long draw, int firstLayer, long firstPosition) {
        int layer = firstLayer;
        long position = firstPosition;
        for (int k = 1; ; k += 2) {
            double x = position * NORMAL.width[layer];
            if (position < NORMAL.inside[layer]) {
                return x;
            } else if (layer == 0) {
                return gaussianTail(StreamKey.further(draw, k));
            } else if (NORMAL.height(layer, unit(StreamKey.further(draw, k))) < StrictMath.exp(-0.5 * x * x)) {
                return x;
            }
            long bits = StreamKey.further(draw, k + 1);
            layer = (int) bits & LAYER;
            position = bits >>> POSITION;
        }
    }

    /// The tail, by rejection from an exponential distribution (G. Marsaglia, _Technometrics_ 6(1), 1964).
    private static double gaussianTail(long draw) {
        for (int k = 1; ; k += 2) {
            double x = exponential(StreamKey.further(draw, k)) / NORMAL.tail;
            double thinning = exponential(StreamKey.further(draw, k + 1));
            if (2 * thinning > x * x) {
                return NORMAL.tail + x;
            }
        }
    }

    /// A decreasing density, divided into layers of equal area. The lowest layer is represented by a rectangle of that
    /// area; its part beyond [#tail] represents the tail.
    private static final class Ziggurat {

        /// Where the tail begins.
        private final double tail;

        /// The number of positions of a layer, of 2^53, that are entirely below the curve.
        private final long[] inside = new long[LAYERS];

        /// The width of a layer, in units of one position.
        private final double[] width = new double[LAYERS];

        /// The density at the right end of a layer; the last entry is the top.
        private final double[] density = new double[LAYERS + 1];

        /// Layers from their right ends: ends\[0\] is the width of the lowest rectangle, ends\[1\] the tail,
        /// ends\[256\] is 0.
        private Ziggurat(double[] ends, double[] density) {
            this.tail = ends[1];
            for (int layer = 0; layer < LAYERS; layer++) {
                inside[layer] = (long) (ends[layer + 1] / ends[layer] * 0x1p53);
                width[layer] = ends[layer] * UNIT;
            }
            System.arraycopy(density, 0, this.density, 0, density.length);
        }

        static Ziggurat ofExponential() {
            double tail = 7.69711747013105;
            double area = (tail + 1) * StrictMath.exp(-tail);
            double[] ends = new double[LAYERS + 1];
            double[] density = new double[LAYERS + 1];
            ends[0] = area / StrictMath.exp(-tail);
            ends[1] = tail;
            density[1] = StrictMath.exp(-tail);
            for (int layer = 2; layer < LAYERS; layer++) {
                density[layer] = density[layer - 1] + area / ends[layer - 1];
                ends[layer] = -StrictMath.log(density[layer]);
            }
            density[LAYERS] = 1;
            return new Ziggurat(ends, density);
        }

        static Ziggurat ofNormal() {
            double tail = 3.654152885361009;
            double area = 0.004928673233974655;
            double[] ends = new double[LAYERS + 1];
            double[] density = new double[LAYERS + 1];
            density[1] = StrictMath.exp(-0.5 * tail * tail);
            ends[0] = area / density[1];
            ends[1] = tail;
            for (int layer = 2; layer < LAYERS; layer++) {
                density[layer] = density[layer - 1] + area / ends[layer - 1];
                ends[layer] = StrictMath.sqrt(-2 * StrictMath.log(density[layer]));
            }
            density[LAYERS] = 1;
            return new Ziggurat(ends, density);
        }

        /// A height within a layer, from 0 (its lower edge) to 1.
        double height(int layer, double unit) {
            return density[layer] + unit * (density[layer + 1] - density[layer]);
        }
    }
}
