using Qingjian.Registry.Contract;

namespace Qingjian.Registry.Sources.Checks;

/// <summary>A logger as a person enters it.</summary>
/// <param name="Password">PW of its packets, up to 64 characters, empty when they carry none; null leaves the stored one as it is.</param>
/// <param name="SystemType">ST of its packets: two digits or letters, or three digits, known to the tables or not.</param>
/// <param name="CrcMode">Which CRC is accepted.</param>
/// <param name="AcceptWrongLength">A packet with a wrong length field but a correct CRC is answered.</param>
/// <param name="AcceptWrongPassword">A wrong PW is accepted with a finding.</param>
/// <param name="DataTimeIsPeriodEnd">The logger labels periods by their end.</param>
/// <param name="Version">The version shown; 0 for a new one.</param>
/// <param name="Key">SM4 key of HJ 212-2025: 32 hexadecimal digits or 16 letters and digits; null leaves the stored one as it is, empty
/// takes it away.</param>
/// <param name="LastDay">For a logger that is no longer active, the day on which its latest bindings end. Null leaves them as they are.</param>
internal sealed record MonitorForm(
    [FormField("设备标识（MN）", Hint = "与报文中的 MN 一致：24 位，旧设备 1 到 32 位。")] string Mn,
    [FormField("设备名称", MaxLength = 100)] string Name,
    string? Password,
    [FormField("协议版本")] ProtocolEdition Edition,
    [FormField("介质")] Medium Medium,
    [FormField("系统编码（ST）", Hint = "与报文中的 ST 一致：废气 31，废水 32；编码表以外的编码也可使用。")] string SystemType,
    CrcMode CrcMode,
    bool AcceptWrongLength,
    bool AcceptWrongPassword,
    [FormField("实时数据间隔（秒）", Min = 30, Max = 3600)] int RtdInterval,
    [FormField("分钟数据间隔（分钟）")] int MinInterval,
    bool DataTimeIsPeriodEnd,
    [FormField("状态", Hint = "停用或报废的设备仍会应答并留存报文，但不形成数据。")] MonitorState State,
    [FormField("接替设备", Optional = true, Hint = "由其接替代表本设备的排放口；请先登记新设备。", Example = "无")] string? SuccessorId,
    [FormField("生产厂家", MaxLength = 100, Optional = true)] string? Maker,
    [FormField("型号", MaxLength = 100, Optional = true)] string? Model,
    long Version,
    string? Key = null,
    [FormField("绑定终止日期", Optional = true, Hint = "本设备代表排放口的最后一天，可以是过去的日期。接替设备自次日起绑定。")] DateOnly? LastDay = null
);

/// <summary>Checks what was entered about a logger.</summary>
internal static partial class MonitorCheck
{
    public static MonitorForm Check(MonitorForm form, bool isNew, List<Refusal> faults, List<FormNote> notes)
    {
        // People use hyphens to group the 24 digits, but in some older loggers hyphens are part of the MN.
        var mn = CodeText.Normalise(form.Mn, out var changed);
        if (!Mn2017().IsMatch(mn))
            mn = CodeText.Normalise(form.Mn, out changed, keepHyphens: true);
        if (!string.IsNullOrWhiteSpace(form.Mn) && (!HeaderText().IsMatch(mn) || mn.Length > 32))
            faults.Add("mn", $"MN“{form.Mn.Trim()}”应与报文中的写法一致：1到32位字母、数字或符号，不含逗号、分号和&。");
        else if (mn.Length is not (0 or 24))
            notes.Add(new("mn", $"MN为{mn.Length}位；HJ 212-2017规定24位，旧设备可用，请与报文核对。"));
        if (changed && mn.Length > 0)
            notes.Add(new("mn", $"已将录入的“{form.Mn}”规范为“{mn}”。"));

        // The packet parser also trims blanks around a field.
        var password = form.Password?.Trim() is { Length: > 0 } typed ? typed : form.Password;
        if (password is not null || isNew)
        {
            // The PW field of HJ 212 is six characters; loggers with none and with 24 are in use.
            if (password is null)
                faults.Add("password", "请填写访问密码（PW）；如设备不带密码，请提交空密码。");
            else if (password.Length == 0)
                notes.Add(new("password", "访问密码为空：只接受不带密码的报文，请与设备核对。"));
            else if (!HeaderText().IsMatch(password) || password.Length > 64)
                faults.Add("password", "访问密码（PW）应与报文中的写法一致：最多64位字母、数字或符号，不含逗号、分号和&。");
            else if (password == "123456")
                notes.Add(new("password", "访问密码是出厂默认的123456，建议更换。"));
        }
        var system = CodeText.Normalise(form.SystemType, out _);
        if (!string.IsNullOrWhiteSpace(form.SystemType) && !SystemTypePattern().IsMatch(system))
            faults.Add("systemType", "系统编码（ST）应与报文一致，为2位数字或字母（也可以是3位数字），如废气31、废水32。");
        if (form.MinInterval is < 1 or > 60 || 60 % Math.Max(1, form.MinInterval) != 0)
            faults.Add("minInterval", $"分钟数据间隔应能整除60分钟，现为{form.MinInterval}。");
        if (form.State == MonitorState.Active && form.SuccessorId is not null)
            faults.Add("successorId", "在用的设备不能指定接替设备；请先停用或报废。");
        return FormFields.ReadRequest(form, faults) with { Mn = mn, Password = password, SystemType = system, Key = CheckKey(form.Key?.Trim(), faults) };
    }

    /// <summary>The key as 32 hexadecimal digits.</summary>
    private static string? CheckKey(string? key, List<Refusal> faults)
    {
        if (string.IsNullOrEmpty(key))
            return key;
        if (key.Length == 32 && key.All(char.IsAsciiHexDigit))
            return key.ToUpperInvariant();
        if (key.Length == 16 && key.All(char.IsAsciiLetterOrDigit))
            return Convert.ToHexString(System.Text.Encoding.ASCII.GetBytes(key));
        faults.Add("key", "加密密钥为128位：请填写32位十六进制数，或16位字母、数字。");
        return null;
    }

    [GeneratedRegex("^[0-9A-F]{24}$")]
    private static partial Regex Mn2017();

    // What a field of the packet's header can hold.
    [GeneratedRegex("^[!-~-[,;&]]+$")]
    private static partial Regex HeaderText();

    [GeneratedRegex("^([0-9A-Z]{2}|[0-9]{3})$")]
    private static partial Regex SystemTypePattern();
}
