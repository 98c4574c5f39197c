namespace Qingjian.Registry.Contract;

/// <summary>Compares names of firms as people mean them.</summary>
public static partial class FirmName
{
    /// <summary>The name without its legal form: equal for 同济水泥有限公司 and 同济水泥有限责任公司.</summary>
    public static string ToCoreName(string name) => Form().Replace(UserInput.NameKey(name), "");

    /// <summary>The name, without legal form, of the firm to which a named branch belongs: equal for 清源检测有限公司 and 清源检测有限公司（商州分公司）.</summary>
    public static string ToParentCoreName(string name) => Form().Replace(Branch().Replace(UserInput.NameKey(name), ""), "");

    [GeneratedRegex("(有限责任公司|股份有限公司|有限公司|集团|公司|厂)$")]
    private static partial Regex Form();

    // A branch is not a separate legal person, unlike a subsidiary.
    [GeneratedRegex(@"(?<=公司|院|所|中心)\(?[^()]{0,20}(分公司|分院|分所|分中心|分部|办事处)\)?$")]
    private static partial Regex Branch();
}
