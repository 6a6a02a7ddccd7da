package dev.synod.explore.audit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.tlc.manifest.ExpectedResult;
import dev.synod.tlc.manifest.ModelFinder;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("sweep")
class ModelSampleTest {

    @Test
    void everySpecificationHasOneQuickModelThatShouldHold() {
        assertThat(ModelFinder.manifests(Path.of("..", "..", "specs"))).hasSizeGreaterThanOrEqualTo(44)
                .allSatisfy(manifest -> assertThat(ModelSample.of(ModelFinder.models(manifest))).singleElement()
                        .matches(model -> !model.deep() && model.expectation().result() == ExpectedResult.SUCCESS));
    }
}
