namespace Qingjian.Platform.Files.EvidenceLog;

/// <summary>Labels of entity types, for places where all types appear together: a type with a state machine brings its own label, the others are listed
/// here.</summary>
public sealed class ObjectWords(IEnumerable<KindWord> workflowKinds)
{
    private static readonly Dictionary<string, string> OtherLabels = new()
    {
        ["account"] = "账号",
        ["sign-in-policy"] = "登录策略",
        ["data-key"] = "数据密钥",
        ["signing-key"] = "签名密钥",
        ["alarm-condition"] = "报警条件",
        ["audit"] = "审计记录",
        ["backup"] = "备份",
        ["assistant-call"] = "智能助手调用",
        ["setting"] = "系统设置",
        ["bundle"] = "证据包",
        ["calendar"] = "工作日历",
        ["card-run"] = "黄红牌测算",
        ["clock"] = "服务器时钟",
        ["control"] = "停限产指令",
        ["decision"] = "决定",
        ["division"] = "行政区划",
        ["document"] = "文书",
        ["duty-alarm"] = "值守报警",
        ["evidence"] = "证据",
        ["file"] = "文件",
        ["finding"] = "异常发现",
        ["job"] = "定时任务",
        ["ledger"] = "台账",
        ["linkage"] = "用电关联规则",
        ["log"] = "存证日志",
        ["log-key"] = "存证密钥",
        ["meter"] = "用电监测点",
        ["monitor"] = "监测设备",
        ["organisation"] = "机构",
        ["outfall"] = "排放口",
        ["outlet"] = "排放口",
        ["packets"] = "原始报文批次",
        ["paper-check"] = "文书核查",
        ["person"] = "人员",
        ["raw"] = "原始报文",
        ["reading"] = "监测数据",
        ["recusal"] = "回避申报",
        ["reminder"] = "苗头提醒",
        ["row"] = "数据行",
        ["rule"] = "规则",
        ["sampler"] = "采样器",
        ["source"] = "污染源",
        ["template"] = "文书模板",
        ["verdict"] = "判定",
    };

    /// <summary>Every kind with its word.</summary>
    public IReadOnlyDictionary<string, string> All { get; } =
        workflowKinds
            .Select(kind => KeyValuePair.Create(kind.Type, kind.Word))
            .Concat(OtherLabels)
            .OrderBy(kind => kind.Key, StringComparer.Ordinal)
            .ToDictionary();

    /// <summary>The word of a kind, 其他 for one that is not on the list.</summary>
    public string GetLabel(string type) => All.GetValueOrDefault(type, "其他");
}

/// <summary>The label of an entity type that has a state machine.</summary>
/// <param name="Type">As in the audit log and the evidence log, e.g. <c>order</c>.</param>
/// <param name="Word">Chinese word.</param>
public sealed record KindWord(string Type, string Word);
