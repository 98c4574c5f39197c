using Qingjian.Hj212;

namespace Qingjian.Monitoring.Ingestion.Gateway;

/// <summary>Codes under which the gateway holds bytes in quarantine. Faults of the frame or syntax keep the code of the protocol library;
/// these are the gateway's own.</summary>
internal static class RefusalReasons
{
    public const string UnknownMn = "mn-unknown";
    public const string WrongPassword = "pw-wrong";
    public const string ModbusCrc = "crc-modbus";
    public const string WrongLength = "length-wrong";
    public const string OutsideTimeWindow = "time-window";

    /// <summary>The platform's fault, not the logger's: the logger's registered password or key cannot be decrypted.</summary>
    public const string KeyLost = "key-lost";

    /// <summary>A packet in plain text from a logger that has a key: anybody who knows its password could have sent it.</summary>
    public const string Unencrypted = "unencrypted";

    /// <summary>A packet without MN that was not taken as a request for one.</summary>
    public const string NotEnrolled = "enrolment-refused";

    /// <summary>The gateway's own codes for faults of a logger.</summary>
    public static IReadOnlyList<string> LoggerFaultCodes { get; } = [UnknownMn, WrongPassword, ModbusCrc, WrongLength, OutsideTimeWindow];

    /// <summary>Short Chinese word of a reason; the code itself when it is unknown.</summary>
    public static string WordOf(string reason) =>
        reason switch
        {
            UnknownMn => "MN 未登记",
            WrongPassword => "访问密码错误",
            NotEnrolled => "入网申请未受理",
            KeyLost => "平台密钥丢失",
            Unencrypted => "应加密而未加密",
            ModbusCrc => "Modbus 校验",
            WrongLength => "长度字段错误",
            OutsideTimeWindow => "数据时间越界",
            _ => Findings.Find(reason)?.Text ?? reason,
        };

    /// <summary>What to do about it, in Chinese.</summary>
    public static string CureOf(string reason) =>
        reason switch
        {
            UnknownMn => "核对 MN 后登记该数采仪，登记后自动重放这些报文",
            WrongPassword => "核对数采仪的访问密码与登记是否一致，改正后重放",
            NotEnrolled => "先处理“入网申请”中待审核的申请，或请运维核对硬件序号，再让数采仪重新申请",
            KeyLost => "并非数采仪故障，请勿修改其设置。请系统管理员按“系统健康”的提示放回密封密钥，之后这些报文自动入库",
            Unencrypted => "请向运维核实是现场关闭了加密，还是他人冒发。确为该数采仪所发的重放，其余忽略；如不再加密，请在数采仪档案中清除密钥",
            ModbusCrc => "请运维改用 HJ 212 附录 A 校验；如确需兼容，请在数采仪档案中放行后重放",
            WrongLength => "请运维修正数据段长度；如确需兼容，请在数采仪档案中放行后重放",
            OutsideTimeWindow => "请先校准数采仪时钟；如核实数据时间无误，可由工程师放行",
            _ => Findings.Find(reason)?.Cure ?? "请查看报文逐字段解析",
        };
}
