using Qingjian.Platform.Edge;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Platform.Edge;

/// <summary>What people leave empty or write too long is told beside its field, for every request alike.</summary>
public sealed class AskedFieldsTests
{
    private sealed record Request(
        long Version,
        [Asks("来访人", Most = 4, Code = "pass-visitor")] string Visitor,
        [Asks("附件")] IReadOnlyList<string> FileIds,
        [Asks("备注", Optional = true)] string? Note
    );

    private sealed record Counted([Asks("份数", Optional = true, From = 1, To = 50)] double? Copies, [Asks("差额")] int Unbounded = -1);

    private sealed record Dated([Asks("发现日期", Past = true)] DateOnly Found, [Asks("期限", Optional = true, DaysAhead = 30)] DateOnly? Due);

    [Theory]
    [InlineData(0, 0, null)]
    [InlineData(-9000, 30, null)]
    [InlineData(0, null, null)]
    [InlineData(1, null, "发现日期不能晚于今天，请改正。")]
    [InlineData(0, -1, "期限应在今天到2026年12月18日之间，请改正。")]
    [InlineData(0, 31, "期限应在今天到2026年12月18日之间，请改正。")]
    public void A_day_keeps_its_bounds(int found, int? due, string? said)
    {
        var today = new DateOnly(2026, 11, 18);
        (AskedFields.Fault(new Dated(today.AddDays(found), due is { } later ? today.AddDays(later) : null), today)?.Message).ShouldBe(said);
    }

    [Fact]
    public void Bounds_of_a_day_are_not_passed_over_for_want_of_today() =>
        Should.Throw<ArgumentNullException>(() => AskedFields.Fault(new Dated(default, null)));

    [Theory]
    [InlineData(null, true)]
    [InlineData(1.0, true)]
    [InlineData(50.0, true)]
    [InlineData(0.0, false)]
    [InlineData(50.5, false)]
    [InlineData(double.NaN, false)]
    public void A_number_keeps_its_bounds(double? copies, bool taken) =>
        (AskedFields.Fault(new Counted(copies))?.Message).ShouldBe(taken ? null : "份数应在1到50之间，请改正。");

    [Theory]
    [InlineData("王五", 1, "", null)]
    [InlineData(" \u00A0", 1, null, "visitor 请填写来访人。")]
    [InlineData("王五王五王五", 0, "有", "visitor 来访人不超过4个字，现为6个字。|fileIds 请填写附件。")]
    public void Each_field_has_its_word(string visitor, int files, string? note, string? said)
    {
        var fault = AskedFields.Fault(new Request(1, visitor, new string[files], note));
        (fault is null ? null : string.Join('|', fault.Fields!.Select(field => $"{field.Key} {field.Value[0]}"))).ShouldBe(said);
        fault?.Code.ShouldBe("pass-visitor");
    }
}
