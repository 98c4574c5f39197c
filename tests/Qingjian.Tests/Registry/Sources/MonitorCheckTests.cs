using Qingjian.Registry.Contract;
using Qingjian.Registry.Sources.Checks;
using Qingjian.Vocabulary;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Registry.Sources;

/// <summary>What is entered about a logger, as packets of real ones have it.</summary>
public class MonitorCheckTests
{
    private static (MonitorForm Form, bool Good) Check(string systemType, string? password = "123456")
    {
        List<Refusal> faults = [];
        var form = MonitorCheck.Check(
            new(
                "010000A8900016F000169DC0",
                "数采仪",
                password,
                ProtocolEdition.Auto,
                Medium.Air,
                systemType,
                CrcMode.Standard,
                false,
                false,
                60,
                10,
                false,
                MonitorState.Active,
                null,
                null,
                null,
                0
            ),
            isNew: true,
            faults,
            []
        );
        return (form, faults.Count == 0);
    }

    [Theory]
    [InlineData("31", "31", true)]
    [InlineData("99", "99", true)]
    [InlineData("A0", "A0", true)]
    [InlineData("z9", "Z9", true)]
    [InlineData(" ３２ ", "32", true)]
    [InlineData("310", "310", true)]
    [InlineData("3100", "3100", false)]
    [InlineData("", "", false)]
    public void A_system_type_need_not_stand_in_a_table(string typed, string kept, bool good)
    {
        var (form, isGood) = Check(typed);
        (form.SystemType, isGood).ShouldBe((kept, good));
    }

    [Theory]
    [InlineData(" 123456 ", "123456", true)]
    [InlineData("aB+/=1", "aB+/=1", true)]
    [InlineData("", "", true)]
    [InlineData("a;b", "a;b", false)]
    public void A_password_is_kept_as_packets_carry_it(string typed, string kept, bool good)
    {
        var (form, isGood) = Check("31", typed);
        (form.Password, isGood).ShouldBe((kept, good));
    }
}
