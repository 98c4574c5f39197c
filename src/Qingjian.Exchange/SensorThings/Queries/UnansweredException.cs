namespace Qingjian.Exchange.SensorThings.Queries;

/// <summary>Aborts a request from deep inside its parsing or evaluation.</summary>
internal sealed class UnansweredException(int status, Refusal why) : Exception(why.Message)
{
    public int Status => status;
    public Refusal Why => why;

    public static UnansweredException BadRequest(string what) => new(400, Refusal.Of("sta-wrong", $"请求格式不正确：{what}。请改正后再试。"));

    public static UnansweredException Unsupported(string what) => new(501, Refusal.Of("sta-unsupported", $"本接口不支持{what}。请对照手册改用它支持的写法。"));

    public static UnansweredException NotFound(string what) => new(404, Refusal.Of("sta-missing", $"未找到{what}，或它不在您的管辖范围内。请核对地址。"));

    public static UnansweredException Busy() => new(429, Refusal.Of("sta-busy", "另有查看大量观测值的请求正在进行。请过一两分钟再试，或缩小范围。"));

    public static UnansweredException TooExpensive(string what) =>
        new(400, Refusal.Of("sta-too-much", $"该请求{what}。请用 phenomenonTime 缩短时段、限定 Datastream，或去掉 $count 和其他排序。"));
}
