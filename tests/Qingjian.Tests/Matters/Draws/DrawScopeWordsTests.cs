using System.Reflection;
using Qingjian.Matters.Draws;
using Qingjian.Registry.Contract;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Matters.Draws;

public sealed class DrawScopeWordsTests
{
    [Fact]
    public void A_scope_names_only_the_lists_that_confine_it()
    {
        Describe(new([], [], [])).ShouldBeNull();
        Describe(new(["沿江", "园区"], [], [])).ShouldBe("标签：沿江、园区");
        Describe(new([], ["26"], ["farm"])).ShouldBe("行业：第26类；种类：养殖场");
    }

    private static string? Describe(DrawScope scope) =>
        scope.Describe(DispatchProxy.Create<IDivisions, IndustryNames>(), [new("plant", "工业企业"), new("farm", "养殖场")]);

    public class IndustryNames : DispatchProxy
    {
        protected override object Invoke(MethodInfo? targetMethod, object?[]? args) => $"第{args![0]}类";
    }
}
