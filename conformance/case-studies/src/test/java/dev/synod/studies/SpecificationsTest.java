package dev.synod.studies;

import dev.synod.junit.ModelCheck;
import org.junit.jupiter.api.Tag;

class SpecificationsTest {
    @Tag("sweep")
    @ModelCheck("specs/raft")
    void theQuickModelsHaveTheirExpectedResults() {
    }

    @Tag("deep")
    @ModelCheck(value = "specs/raft", deep = true)
    void allModelsHaveTheirExpectedResults() {
    }
}
