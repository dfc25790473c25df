package io.holdfast.agent.vm.tuning;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The bench of sizes meets the real kernel. */
class HugePagesTest {
    private static final long PAGE = HugePages.PAGE_BYTES;

    /** As Documentation/admin-guide/mm/hugetlbpage.rst of Linux says. */
    private static final class Kernel implements HugePages.Pool {
        long fixed = 10;
        long used;
        long most = 2000;

        long all() {
            return Math.max(fixed, used);
        }

        void map(long pages) {
            assertThat(used + pages).as("QEMU finds its pages").isLessThanOrEqualTo(all());
            used += pages;
        }

        @Override
        public long read(String name) {
            return switch (name) {
                case "nr_hugepages" -> all();
                case "free_hugepages" -> all() - used;
                case "surplus_hugepages" -> all() - fixed;
                default -> 0;
            };
        }

        @Override
        public void resize(long pages) {
            fixed = Math.min(pages, most);
        }

        @Override
        public long spare() {
            return 5000 - all();
        }
    }

    @TempDir
    Path run;

    private final Kernel kernel = new Kernel();
    private final AtomicBoolean first = new AtomicBoolean(true);
    private final AtomicBoolean second = new AtomicBoolean(true);
    private HugePages pages;

    @BeforeEach
    void begin() {
        pages = new HugePages(run, kernel);
    }

    @Test
    void guestsThatStartTogetherEachFindTheirPagesAndThePoolIsPutBack() {
        assertThat(pages.take("a", 900 * PAGE, first::get)).isTrue();
        assertThat(pages.take("b", 900 * PAGE, second::get)).isTrue();
        kernel.map(900);
        first.set(false);
        pages.settle(true);
        assertThat(pages.heldFor("a")).isFalse();
        assertThat(pages.heldFor("b")).isTrue();
        kernel.map(900);
        second.set(false);
        pages.settle(false);

        assertThat(kernel.fixed).isEqualTo(10);
        assertThat(pages.raised()).isFalse();
    }

    @Test
    void pagesThatAStartingGuestHasAlreadyAreNotCountedTwice() {
        pages.take("a", 900 * PAGE, first::get);
        kernel.map(900);

        assertThat(pages.take("b", 900 * PAGE, second::get)).isTrue();
        assertThat(kernel.all()).isEqualTo(1800);
    }

    @Test
    void aHostThatGetsOnlySomePagesKeepsNone() {
        assertThat(pages.take("a", 2001 * PAGE, first::get)).isFalse();
        assertThat(pages.heldFor("a")).isFalse();
        assertThat(kernel.all()).isEqualTo(10);
    }

    @Test
    void aHostDoesNotGiveItsLastMemory() {
        kernel.most = Long.MAX_VALUE;
        assertThat(pages.take("a", 5001 * PAGE, first::get)).isFalse();
    }

    @Test
    void aFixedPoolThatIsLargeEnoughIsNotTouched() {
        assertThat(pages.take("a", 10 * PAGE, first::get)).isTrue();
        assertThat(pages.raised()).isFalse();
    }

    @Test
    void theNextAgentPutsThePoolBackWhenNoGuestIsAwaited() {
        pages.take("a", 900 * PAGE, first::get);
        HugePages next = new HugePages(run, kernel);
        next.settle(true);
        kernel.map(900);
        next.settle(false);

        assertThat(kernel.fixed).isEqualTo(10);
    }
}
