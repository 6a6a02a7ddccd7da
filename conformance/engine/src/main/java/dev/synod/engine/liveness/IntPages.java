package dev.synod.engine.liveness;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.IntBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import org.jspecify.annotations.NullMarked;

/**
 * Pages for long lists of ints: in the heap up to a budget, and then in a mapped file, which the operating system caches as far as it has
 * memory. Pages are released in the reverse order of their allocation, and used again. For one thread at a time.
 */
@NullMarked
public final class IntPages {
    static final int BITS = 14;
    static final int SIZE = 1 << BITS;
    private static final int PAGES_OF_A_MAPPING = 256;
    private static final int[] ZEROS = new int[SIZE];

    private final long heapPages;
    private final IntFunction<ByteBuffer> file;
    private final List<IntBuffer> pages = new ArrayList<>();
    private int used;

    /** Takes the budget, and a function that maps so many new bytes of a file. */
    public IntPages(long heapBytes, IntFunction<ByteBuffer> file) {
        this.heapPages = heapBytes / Integer.BYTES / SIZE;
        this.file = file;
    }

    /** Returns pages that all stay in the heap. */
    public static IntPages inHeap() {
        return new IntPages(Long.MAX_VALUE, ByteBuffer::allocate);
    }

    /** Returns a page of zeros. */
    IntBuffer take() {
        if (used < pages.size()) {
            pages.get(used).put(0, ZEROS);
        } else if (used < heapPages) {
            pages.add(IntBuffer.allocate(SIZE));
        } else {
            IntBuffer mapping = file.apply(PAGES_OF_A_MAPPING * SIZE * Integer.BYTES).order(ByteOrder.nativeOrder()).asIntBuffer();
            for (int page = 0; page < PAGES_OF_A_MAPPING; page++) {
                pages.add(mapping.slice(page * SIZE, SIZE));
            }
        }
        return pages.get(used++);
    }

    int used() {
        return used;
    }

    /** Takes back all but the first so many pages. The lists that have them must not be used again. */
    public void releaseTo(int count) {
        used = count;
    }
}
