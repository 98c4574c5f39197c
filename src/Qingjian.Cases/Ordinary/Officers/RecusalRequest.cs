namespace Qingjian.Cases.Ordinary.Officers;

/// <summary>申请回避 (处罚法 art 43, 办法30 art 6): the party, or an officer for himself, says who should not handle the case.</summary>
/// <param name="PersonId">An officer of the case or somebody who is to sit in its hearing.</param>
/// <param name="Name">His name.</param>
/// <param name="Reason">Why.</param>
/// <param name="ByName">The party, or the officer himself.</param>
/// <param name="On">Beijing day.</param>
internal sealed record RecusalRequest(string PersonId, string Name, string Reason, string ByName, DateOnly On)
{
    /// <summary>Null while the head has not decided.</summary>
    public bool? Granted { get; init; }

    public string? AnswerReason { get; init; }
}
