namespace Qingjian.Registry.Contract;

/// <summary>What lets somebody give the legal review of a penalty: whoever is new to that work needs the national qualification (处罚法 art 58).</summary>
public enum LegalStanding
{
    /// <summary>Passed the national examination.</summary>
    [Label("已取得法律职业资格")]
    Certified,

    /// <summary>Did this work before the law asked for the qualification.</summary>
    [Label("法律要求该资格以前已从事法制审核")]
    Experienced,

    /// <summary>Neither: may not review.</summary>
    [Label("未取得法律职业资格")]
    Unqualified,
}
