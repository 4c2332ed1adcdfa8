package io.jenkins.plugins.greyrelease.jenkins.release;

import static org.assertj.core.api.Assertions.assertThat;

import hudson.model.Item;
import hudson.model.ItemGroup;
import java.lang.reflect.Proxy;
import java.util.Map;
import org.junit.jupiter.api.Test;

class StepTasksTest {
    private static Object fake(Map<String, Object> answers, Class<?>... types) {
        return Proxy.newProxyInstance(
                Item.class.getClassLoader(), types, (self, method, args) -> answers.get(method.getName()));
    }

    @Test
    void runPathIsIndependentOfCurrentRequest() {
        Object jenkins = fake(Map.of("getUrl", ""), ItemGroup.class);
        Object folder = fake(
                Map.of("getParent", jenkins, "getShortUrl", "job/shop/", "getUrl", "me/my-views/view/all/job/shop/"),
                Item.class,
                ItemGroup.class);
        Item job = (Item) fake(
                Map.of("getParent", folder, "getShortUrl", "job/a%20b/", "getUrl", "view/mine/job/a%20b/"), Item.class);

        assertThat(StepTasks.path(job, 7)).isEqualTo("job/shop/job/a%20b/7/");
    }
}
