using Qingjian.Platform.Core.Http;
using Qingjian.Vocabulary;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Platform.Http;

/// <summary>A request is read by what its fields declare.</summary>
public sealed class FormFieldsTests
{
    private sealed record Visit(
        [FormField("姓名", MaxLength = 5)] string Name,
        [FormField("电话", Phone = true, Optional = true)] string? Phone = null,
        [FormField("备注", MaxLength = 500, Optional = true)] string? Note = null
    );

    [Fact]
    public void Texts_are_tidied_in_a_copy_and_what_was_left_out_stays_null()
    {
        List<Refusal> faults = [];
        var sent = new Visit(" 王\n五\u200B", "１３９１２３４５６７８", "甲\t乙\v丙");
        FormFields.ReadRequest(sent, faults).ShouldBe(new("王五", "13912345678", "甲 乙\n丙"));
        FormFields.ReadRequest(new Visit("王五", "无"), faults).ShouldBe(new("王五", ""));
        sent.Name.ShouldStartWith(" ");
        faults.Join().ShouldBeNull();
    }

    [Fact]
    public void All_faults_are_refused_together_and_each_once_beside_its_field()
    {
        List<Refusal> faults = [];
        FormFields.ReadRequest(new Visit("", "139****5678", "甲\u0001"), faults, "visit.");
        faults.Add("visit.name", "请填写姓名。");
        var refusal = faults.Join().ShouldNotBeNull();
        (refusal.Code, refusal.Message).ShouldBe(("field-unfit", "请填写姓名。"));
        refusal.Fields!.Select(field => (field.Key, field.Value.Length)).ShouldBe([("visit.name", 1), ("visit.phone", 1), ("visit.note", 1)]);
    }
}
