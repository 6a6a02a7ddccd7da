package dev.synod.engine.search;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.function.Consumer;
import java.util.zip.CRC32;
import org.jspecify.annotations.NullMarked;

/** A file of sections, each of which is a list of blocks of bytes with checksums. */
@NullMarked
final class BlockFile {
    private static final int END_OF_SECTION = -1;

    private BlockFile() {
    }

    private static int checksum(ByteBuffer block) {
        CRC32 sum = new CRC32();
        sum.update(block.duplicate());
        return (int) sum.getValue();
    }

    /** Writes the blocks that a source passes to its argument as one section. */
    static void writeSection(DataOutputStream out, Consumer<Consumer<ByteBuffer>> source) throws IOException {
        source.accept(block -> {
            try {
                out.writeInt(block.remaining());
                out.writeInt(checksum(block));
                out.write(block.array(), block.arrayOffset() + block.position(), block.remaining());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
        out.writeInt(END_OF_SECTION);
    }

    /** Visits the blocks of the next section. */
    static void readSection(DataInputStream in, Consumer<ByteBuffer> visitor) throws IOException {
        for (int length = in.readInt(); length != END_OF_SECTION; length = in.readInt()) {
            int expected = in.readInt();
            if (length <= 0 || length > in.available()) {
                throw new IOException("it is cut off or damaged");
            }
            ByteBuffer block = ByteBuffer.wrap(in.readNBytes(length));
            if (checksum(block) != expected) {
                throw new IOException("it is damaged");
            }
            visitor.accept(block);
        }
    }
}
