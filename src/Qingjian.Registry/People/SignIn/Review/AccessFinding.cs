namespace Qingjian.Registry.People.SignIn.Review;

/// <summary>Why some access is in doubt; the gravest stands first.</summary>
internal enum AccessDoubt
{
    [Label("已离岗", Tone.Bad)]
    Left,

    [Label("企业已关闭", Tone.Bad)]
    FirmClosed,

    [Label("合同已到期", Tone.Bad)]
    ContractEnded,

    [Label("已调单位", Tone.Near)]
    Moved,

    [Label("旧密钥和令牌", Tone.Near)]
    OldKey,

    [Label("长期未用", Tone.Near)]
    LongUnused,

    [Label("从未登录", Tone.Near)]
    NeverUsed,

    [Label("代理和临时岗位", Tone.Blue)]
    Temporary,
}

/// <summary>The action that withdraws the access.</summary>
internal enum AccessRemedy
{
    [Label("停用账号", Tone.Plain)]
    Disable,

    [Label("结束岗位", Tone.Plain)]
    EndPost,

    [Label("收回令牌", Tone.Plain)]
    EndToken,

    [Label("吊销密钥", Tone.Plain)]
    RevokeKey,
}

/// <summary>An account, post, token or key that should perhaps be withdrawn.</summary>
/// <param name="Id">Id of the account, post, token or key, depending on the remedy.</param>
/// <param name="AccountId">Null for the key of another system.</param>
/// <param name="Name">The person with his user name, or the other system.</param>
/// <param name="What">The posts, token or key concerned.</param>
/// <param name="Why">What was found, as a sentence.</param>
/// <param name="LastUsed">Null when it was never used.</param>
internal sealed record AccessFinding(
    string Id,
    string? AccountId,
    AccessDoubt Doubt,
    string Name,
    string What,
    string Why,
    DateTimeOffset? LastUsed,
    AccessRemedy Remedy
);
