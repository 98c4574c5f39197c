using Qingjian.Exchange.Batches;
using Qingjian.Exchange.Parcels;
using Qingjian.Exchange.Returns;
using Qingjian.Platform.Corrections;

namespace Qingjian.Exchange;

/// <summary>How a slip in each kind of thing of this room is put right.</summary>
internal static class ExchangeCorrections
{
    public static void Add(IServiceCollection services)
    {
        services.Corrects<UpwardBatch>(it =>
            it.CorrectedBy("recheck").NotCorrected("批次的内容取自业务记录。请更正那条记录，变更会列入下一批。").WithdrawnBy("drop")
        );
        services.Corrects<ReturnedRow>(it => it.CorrectedBy("mend").WithdrawnBy("waive"));
        services.Corrects<Parcel>(it => it.NotCorrected("交换包由下级签名后发来，只能由它重新发送。").NotWithdrawn("收到的交换包按序号留存，缺一个就对不上。"));
    }
}
