using Qingjian.Platform.Core.Law;

namespace Qingjian.Matters.Forms;

/// <summary>Questions for an interview (询问笔录) about one kind of violation.</summary>
/// <param name="Id">Unique among the banks.</param>
/// <param name="Title">What it is about.</param>
/// <param name="ViolationCodes">The causes that the bank is for; empty for the questions that open and close every interview.</param>
/// <param name="Questions">In the order of asking.</param>
internal sealed record QuestionBank(string Id, string Title, IReadOnlyList<string> ViolationCodes, IReadOnlyList<string> Questions);

/// <summary>The banks of <c>law/question-banks</c>.</summary>
internal sealed class QuestionBanks(IOptions<StorageOptions> storage)
{
    private readonly LawTable<Body> table = new(storage.Value, "question-banks");

    /// <summary>Lists the banks in force on a Beijing day.</summary>
    public IReadOnlyList<QuestionBank> ListInForce(DateOnly day) => table.On(day).Body.Banks;

    private sealed record Body(IReadOnlyList<QuestionBank> Banks);
}
