<script setup lang="ts">
import { ref } from 'vue'
import { useRouter } from 'vue-router'
import { get } from '@/api/client'
import { words } from '@/api/words'
import PublicCounties from '@/features/ambient/quality/PublicCounties.vue'
import WarningBanners from '@/features/ambient/forecasts/WarningBanners.vue'
import { useLoad } from '@/ui/useLoad'
import { paperDate, plainText } from '@/ui/format'
import { entriesOf, isOffered } from './entries'

/** The public home page: how a nearby plant is doing and where to report pollution, then the latest decisions and random draws. */
const router = useRouter()
const decisions = useLoad(() => get('/api/public/decisions', { page: 1, size: 3 }))
const draws = useLoad(() => get('/api/public/draws', { page: 1, size: 3 }))
const outlook = useLoad(() => get('/api/public/forecast'))
const q = ref('')
const hints: Record<string, string> = {
  '/announcements': '公开举行的听证，以公告方式送达的文书',
  '/typical-cases': '以案释法：案情、查处情况和启示',
  '/quality-bulletins': '各区县空气和水环境质量排名、同比变化及预警',
  '/exceedances': '每月自动监测超标企业及处理情况',
  '/yearly-reports': '历年行政处罚、强制、检查和许可数量',
  '/campaigns': '经批准的专项检查事项及期限',
  '/barred': '因弄虚作假不得从事监测、检验、环评服务的机构和期限',
  '/doubts': '凭查询码查看数据质疑的答复',
  '/cards': '按季度公布的超标单位，附计算过程',
  '/incineration': '各焚烧炉的炉温和排放，每小时更新',
  '/paper': '输入文书上的核验码，核验文书是否由本局发出',
  '/proof': '在浏览器中核验公开文本是否已存证、是否被改动',
  '/checkpoints': '留存今日检查点，供日后核验存证日志是否被改写',
  '/verify': '选择证据包文件，即时核验其中的材料',
}
</script>

<template>
  <WarningBanners :warnings="outlook.data.value?.warnings ?? []" />
  <div class="hero">
    <form v-if="isOffered('/sources')" role="search" @submit.prevent="router.push({ path: '/sources', query: { q } })">
      <h1>企业排放查询</h1>
      <div><input v-model="q" type="search" aria-label="查企业" placeholder="企业名称、区县或行业"><button type="submit">查企业</button></div>
    </form>
    <section><component :is="isOffered('/sources') ? 'h2' : 'h1'">环境污染投诉举报</component><RouterLink to="/complaint" class="tell">投诉举报，无需注册</RouterLink></section>
  </div>
  <PublicCounties />
  <div class="two">
    <section>
      <header><h2>最近的处罚决定</h2><RouterLink v-if="decisions.data.value?.total" to="/decisions">全部 {{ decisions.data.value.total }} 件</RouterLink></header>
      <p v-if="decisions.problem.value" class="hint">{{ decisions.problem.value.title }}</p>
      <p v-else-if="decisions.data.value?.items.length === 0" class="hint">暂无公开的行政处罚决定。</p>
      <p v-for="row in decisions.data.value?.items" :key="row.id" class="row">
        <RouterLink :to="`/decisions/${row.id}`">{{ plainText(row.party) }}，{{ plainText(row.cause) }}</RouterLink><span>{{ paperDate(row.decidedOn) }}</span>
      </p>
    </section>
    <section>
      <header><h2>双随机抽查</h2><RouterLink to="/draws">如何验算</RouterLink></header>
      <p v-if="draws.data.value?.items.length === 0" class="hint">暂无抽查。</p>
      <p v-for="row in draws.data.value?.items" :key="row.id" class="row">
        <RouterLink :to="`/draws/${row.id}`">{{ row.year }}年第{{ row.quarter }}季度</RouterLink><span>{{ words.DrawState[row.state].word }}</span>
      </p>
    </section>
  </div>
  <h2>核对和查询</h2>
  <div class="ways">
    <RouterLink v-for="entry in entriesOf(router, 'more')" :key="entry.path" :to="entry.path" class="card way"><b>{{ entry.meta.title }}</b><span
      class="hint">{{ hints[entry.path] }}</span></RouterLink>
  </div>
</template>

<style scoped>
.hero {
  display: grid; grid-template-columns: minmax(0, 3fr) minmax(0, 2fr); gap: 48px; align-items: end; padding: 32px; border-radius: var(--radius);
  background: var(--accent-soft);
}
.hero h1 { margin: 0 0 var(--gap-3); font-size: 28px; } .hero h2 { margin: 0 0 var(--gap-3); font-size: 19px; }
.hero form div { display: flex; border: 2px solid var(--accent); border-radius: var(--radius); overflow: hidden; background: var(--surface); }
.hero input { flex: 1; min-width: 0; min-height: 50px; padding: 0 16px; border: 0; font-size: 16px; }
.hero button { padding: 0 24px; border: 0; background: var(--accent); color: #fff; font-size: 17px; font-weight: 600; cursor: pointer; white-space: nowrap; }
.tell {
  display: grid; place-items: center; min-height: 54px; border: 2px solid var(--accent); border-radius: var(--radius); background: var(--surface);
  font-size: 17px; font-weight: 600;
}
.two { display: grid; grid-template-columns: repeat(2, minmax(0, 1fr)); gap: 48px; margin: var(--gap-6) 0; font-size: 16px; }
.two header { display: flex; justify-content: space-between; align-items: baseline; padding-bottom: var(--gap-2); border-bottom: 1px solid var(--line); }
.two h2 { margin: 0; font-size: 19px; }
.row { display: flex; justify-content: space-between; gap: var(--gap-3); margin: 0; padding: 10px 0; border-bottom: 1px solid var(--line); }
.row span { white-space: nowrap; color: var(--ink-2); }
.ways { display: grid; grid-template-columns: repeat(auto-fill, minmax(240px, 1fr)); gap: var(--gap-3); margin: var(--gap-3) 0; }
.way { display: flex; flex-direction: column; gap: 4px; color: var(--ink); } .way:hover { border-color: var(--accent); text-decoration: none; }
.way b { font-size: 16px; }
@media (max-width: 760px) { .hero, .two { grid-template-columns: minmax(0, 1fr); gap: var(--gap-6); } .hero { padding: var(--gap-4); } }
</style>
