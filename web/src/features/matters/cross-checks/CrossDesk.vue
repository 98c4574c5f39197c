<script setup lang="ts">
import { computed, ref, shallowRef, watch } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import { get } from '@/api/client'
import type { Schemas } from '@/api/served'
import { words } from '@/api/words'
import { useSession } from '@/frame/session'
import LoadState from '@/ui/LoadState.vue'
import EmptyState from '@/ui/EmptyState.vue'
import StateTag from '@/ui/StateTag.vue'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { DAY, plainText, shortText, today, toMillis } from '@/ui/format'
import CheckRows from './CheckRows.vue'
import CheckRule from './CheckRule.vue'
import HitDetail from './HitDetail.vue'

type Check = Schemas['ListCrossChecksCheck']

/** Each check with the age of its tables and its open hits, beside the rows of one hit. */
const [route, router, session] = [useRoute(), useRouter(), useSession()]
const load = useLoad(() => get('/api/cross-checks'))
useLive(['cross-hits', 'imports'], () => void load.reload())
const rank = (check: Check) => (check.open ? 0 : Object.keys(words.CrossRunState).indexOf(check.state) + 1)
const checks = computed(() => [...load.data.value?.checks ?? []].sort((a, b) => rank(a) - rank(b)))
const idleCount = computed(() => checks.value.filter(one => one.state === 'missing' || one.state === 'stale').length)
const hasRun = computed(() => checks.value.some(one => one.open !== null && one.open !== undefined))
const sum = (count: (check: Check) => number) => checks.value.reduce((all, one) => all + count(one), 0)

const chosenHitId = ref('')
watch(() => route.query.hit, hitId => { if (typeof hitId === 'string') chosenHitId.value = hitId }, { immediate: true })
const expandedCheck = computed(() => checks.value.find(one => one.code === chosenHitId.value.split('-')[0]))
watch(checks, all => { chosenHitId.value ||= all[0]?.hits[0]?.id ?? '' })
const list = ref<HTMLElement>()
watch([list, chosenHitId], () => list.value?.querySelector('[aria-current="true"]')?.scrollIntoView({ block: 'nearest' }), { flush: 'post' })
async function showNextHit() {
  const doneId = chosenHitId.value
  await load.reload()
  chosenHitId.value = [...expandedCheck.value?.hits ?? [], ...checks.value.flatMap(one => one.hits)].find(hit => hit.id !== doneId)?.id ?? doneId
}

function ageOf(day: string) {
  const days = Math.round((toMillis(today()) - toMillis(day)) / DAY)
  return days < 1 ? '今天' : `${days} 天前`
}
const ruleCheck = shallowRef<Check>()
const isRuleOpen = ref(false)
function showRule(check: Check) {
  if (check.own && session.may('dispatchTasks')) void router.push(`/cross-checks/own/${check.code}`)
  else [ruleCheck.value, isRuleOpen.value] = [check, true]
}
const unjudgedCheck = shallowRef<Check>()
</script>

<template>
  <LoadState v-slot="{ data }" :load="load">
    <div class="head">
      <h1>
        数据碰撞：<span v-if="data.parties" class="bad fault">{{ data.parties }} 家数据不符</span><template v-else>{{ hasRun ? '已比对的数据均相符' : '尚未比对' }}</template>{{
          idleCount && hasRun ? `，另有 ${idleCount} 项因数据过旧或缺表未比对` : '' }}
      </h1>
      <span v-if="data.ranAt" class="hint">{{ shortText(data.ranAt) }} 比对</span>
    </div>
    <div class="desk">
      <section class="card checks" aria-label="比对项目">
        <header>
          <h2>比对项目</h2><span class="hint">小字为各表的导出时间</span>
          <RouterLink v-if="session.may('dispatchTasks')" to="/cross-checks/own/new">自建比对</RouterLink>
          <RouterLink v-if="session.may('checkOrders')" to="/cross-checks/import">导入表格</RouterLink>
        </header>
        <div ref="list" class="rows" tabindex="0" role="group" aria-label="各项比对">
          <template v-for="check in checks" :key="check.code">
            <div class="check" :class="{ idle: !check.open }">
              <button type="button" class="title"
                @click="check.hits[0] ? chosenHitId = check.hits[0].id : showRule(check)">{{ plainText(check.title) }}</button>
              <StateTag v-if="check.state !== 'ran'" v-bind="words.CrossRunState[check.state]" />
              <span v-if="typeof check.open === 'number'"><b class="count">{{ check.open }}</b> 条</span>
              <p class="hint">
                <template v-for="table in check.tables.filter(one => one.exportedOn ?? one.lacks)" :key="table.name">
                  <RouterLink v-if="table.lacks && session.may('checkOrders')" class="caution" :to="`/cross-checks/import?kind=${table.kind}`">
                    {{ table.exportedOn ? `${table.name} ${ageOf(table.exportedOn)}，更新` : `缺${table.name}` }}
                  </RouterLink>
                  <span v-else>{{ table.exportedOn ? `${table.name} ${ageOf(table.exportedOn)}` : `缺${table.name}` }}</span>
                </template>
                <button v-if="check.unjudged" type="button" class="as-link" @click="unjudgedCheck = check">{{ check.unjudged }} 行无法判断</button>
                <span v-if="check.clues">转线索 {{ check.clues }} 条，查实 {{ check.confirmed }} 条</span>
                <span v-if="check.failure" class="bad fault">{{ check.failure }}</span>
              </p>
            </div>
            <template v-if="check === expandedCheck">
              <button v-for="hit in check.hits" :key="hit.id" type="button" class="hit" :aria-current="hit.id === chosenHitId" @click="chosenHitId = hit.id">
                <span>{{ plainText(hit.party) }} <small class="hint">{{ hit.period }}</small></span><span>{{ plainText(hit.figure) }}</span>
              </button>
              <RouterLink v-if="(check.open ?? 0) > check.hits.length" class="hit" :to="`/cross-hits?state=open&q=${check.code}`">
                全部 {{ check.open }} 条 ›
              </RouterLink>
            </template>
          </template>
        </div>
        <footer class="hint">
          转线索 {{ sum(one => one.clues) }} 条，查实 {{ sum(one => one.confirmed) }} 条
          <RouterLink to="/cross-hits?state=usual">已认定正常 {{ data.usual }} 条 ›</RouterLink>
        </footer>
      </section>
      <section class="card chosen" aria-label="碰撞结果">
        <HitDetail v-if="chosenHitId" :id="chosenHitId" :key="chosenHitId" @done="showNextHit">
          <button v-if="expandedCheck" type="button" class="as-link" @click="showRule(expandedCheck)">比对规则 ›</button>
        </HitDetail>
        <EmptyState v-else kind="empty" :title="checks.some(one => one.state === 'running') ? '正在比对' : hasRun ? '暂无待核实的结果' : '先导入表格'"
          detail="将固废平台、排污许可平台、供电公司等导出的表格原样导入，半分钟内开始比对。点击左侧名称可查看比对规则。" />
      </section>
    </div>
    <CheckRows v-if="unjudgedCheck" :code="unjudgedCheck.code" :wanted="{ part: 'unjudged', title: `${unjudgedCheck.title}：无法判断的行` }"
      @close="unjudgedCheck = undefined" />
    <CheckRule v-if="isRuleOpen && ruleCheck" v-model:open="isRuleOpen" :check="ruleCheck" @done="load.reload()" />
  </LoadState>
</template>

<style scoped>
.head { display: flex; align-items: baseline; justify-content: space-between; gap: var(--gap-3); margin-bottom: var(--gap-3); }
h2 { white-space: nowrap; }
.desk { display: grid; grid-template-columns: 380px minmax(0, 1fr); gap: var(--gap-3); height: calc(100vh - 205px); min-height: 460px; }
.checks, .chosen { display: flex; flex-direction: column; padding: 0; overflow: hidden; } .rows { flex: 1; overflow-y: auto; }
header, footer { display: flex; align-items: center; gap: var(--gap-2); padding: var(--gap-2) var(--gap-3); white-space: nowrap; }
header .hint { flex: 1; overflow: hidden; } footer { justify-content: space-between; border-top: 1px solid var(--line); background: var(--page); }
.check { display: flex; flex-wrap: wrap; align-items: center; gap: 0 var(--gap-2); padding: 10px var(--gap-3); border-top: 1px solid var(--line); }
.title { flex: 1; padding: 0; border: 0; background: none; color: inherit; font: inherit; font-weight: 600; text-align: left; cursor: pointer; }
.idle .title { color: var(--ink-2); } .count { font-size: 17px; }
.check p { display: flex; flex-wrap: wrap; gap: 0 var(--gap-2); width: 100%; margin: 2px 0 0; font-size: 12px; }
.hit {
  display: flex; justify-content: space-between; gap: var(--gap-2); width: 100%; padding: 7px var(--gap-3) 7px 26px; border: 0;
  border-top: 1px solid var(--line); background: none; font: inherit; font-size: var(--text-table); text-align: left; cursor: pointer;
}
button.hit { color: inherit; } .hit > :last-child { flex: none; max-width: 45%; text-align: right; }
.hit[aria-current="true"] { box-shadow: inset 3px 0 var(--accent); background: var(--accent-soft); font-weight: 600; }
@media (max-width: 900px) { .desk { grid-template-columns: minmax(0, 1fr); height: auto; } .rows { max-height: 45vh; flex: none; } .head { flex-wrap: wrap; } }
</style>
