using Npgsql;
using Qingjian.Host;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Host;

public sealed class PostgresFaultsTests
{
    [Theory]
    [InlineData("28P01", "不接受这个用户名或密码")]
    [InlineData("53300", "max_connections")]
    [InlineData("57P03", "请稍后再启动清鉴")]
    [InlineData("25006", "只读")]
    [InlineData("22P05", "ENCODING 'UTF8'")]
    [InlineData("XX000", "XX000：what the server said")]
    public void What_the_server_refuses_is_said_with_what_to_do(string state, string said) =>
        PostgresFaults.Describe(new PostgresException("what the server said", "FATAL", "FATAL", state)).ShouldContain(said);
}
