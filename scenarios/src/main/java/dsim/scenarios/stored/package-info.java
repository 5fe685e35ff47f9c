/** What all stored files share: who wrote them, and how their results compare with a replay. Internal: not part of the API. */
@NullMarked
package dsim.scenarios.stored;

import org.jspecify.annotations.NullMarked;
