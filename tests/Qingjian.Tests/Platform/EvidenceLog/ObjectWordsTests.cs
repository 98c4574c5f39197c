using Qingjian.Platform.Files.EvidenceLog;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Platform.EvidenceLog;

public sealed class ObjectWordsTests
{
    [Fact]
    public void A_thing_with_a_life_brings_its_word() => new ObjectWords([new("pass", "来访证")]).GetLabel("pass").ShouldBe("来访证");

    [Fact]
    public void Others_are_named_and_an_unknown_one_is_said_to_be_other()
    {
        var words = new ObjectWords([]);
        words.GetLabel("packets").ShouldBe("原始报文批次");
        words.GetLabel("weather").ShouldBe("其他");
    }
}
