using Qingjian.Platform.Cluster;
using Qingjian.Platform.Masking;

namespace Qingjian.Matters.Past;

/// <summary>Reads what <see cref="FindStoredInformants"/> noted. It recurs because in a cluster the program that is upgraded last may find more.</summary>
[Job("读取需要隐去的举报人信息", InEach = Node.AnyRole, StoresNothing = true)]
internal sealed class RecallStoredQuotes(HouseStore house) : IRecurring
{
    public async Task Run(CancellationToken stop) =>
        StoredQuotes.Add(
            await house.Rows(
                "SELECT words_before, hidden, words_after FROM matters_stored_quote",
                row => new Quote(row.GetString(0), row.GetString(1), row.GetString(2)),
                stop
            )
        );
}
