package io.jenkins.plugins.greyrelease.plan;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class TextTablesTest {
    private static final List<List<String>> ROWS = List.of(
            List.of("!", "shop/cart", "cart:1.9", "gd9-a"),
            List.of("!", "", "cart:2.0", "gd9-b"),
            List.of(" ", "shop/an-app-with-a-long-name", "an-app-with-a-long-name:1", "all clusters"),
            List.of(" ", "web/pay", "pay:7", "all clusters"));

    @Test
    void columnsArePaddedWhereTheyFit() {
        assertThat(TextTables.fitted(ROWS, 100, "  ")).isEqualTo(TextTables.aligned(ROWS));
    }

    @Test
    void longCellShiftsOnlyItsOwnRow() {
        assertThat(TextTables.fitted(ROWS, 60, "      ")).isEqualTo("""
                        !  shop/cart  cart:1.9  gd9-a
                        !             cart:2.0  gd9-b
                           shop/an-app-with-a-long-name  an-app-with-a-long-name:1
                              all clusters
                           web/pay    pay:7     all clusters
                        """);
    }
}
