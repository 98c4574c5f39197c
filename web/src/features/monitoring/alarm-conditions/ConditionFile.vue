<script setup lang="ts">
import { computed, ref } from 'vue'
import { get } from '@/api/client'
import { useSession } from '@/frame/session'
import { usePage } from '@/frame/usePage'
import RequestButton from '@/ui/RequestButton.vue'
import DateTimeText from '@/ui/DateTimeText.vue'
import ListPage from '@/ui/ListPage.vue'
import LoadState from '@/ui/LoadState.vue'
import StateTag from '@/ui/StateTag.vue'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { plainText } from '@/ui/format'
import { enabledWords, levelWord } from './condition'

const session = useSession()
const page = usePage(() => load.data.value?.condition.name)
const id = page.param('id')
const load = useLoad(() => get(`/api/alarm-conditions/${id}`))
useLive('alarm-conditions', () => void load.reload())

const isEnabled = computed(() => load.data.value?.condition.enabled ?? false)
const verb = computed(() => (isEnabled.value ? '停用' : '启用'))
const view = ref<'standings' | 'steps' | 'changes'>('standings')
</script>

<template>
  <LoadState :load="load">
    <template #default="{ data }">
      <div class="in-column">
        <header class="card head page-head">
          <div>
            <h1 class="in-row">{{ plainText(data.condition.name) }} <StateTag v-bind="enabledWords[isEnabled ? 'on' : 'off']!" /></h1>
            <p class="hint">
              编号 {{ data.condition.number }} · {{ data.condition.scopeSay }} · 监视 {{ data.condition.watched }} 个排放口，<b>{{ data.condition.raised }} 个正在报警</b>
            </p>
          </div>
          <div v-if="session.may('manageMonitors')" class="acts">
            <el-button type="primary" @click="$router.push(`/alarm-conditions/${id}/edit`)">修改</el-button>
            <RequestButton :path="`/api/alarm-conditions/${id}/${isEnabled ? 'disable' : 'enable'}`" :word="verb" :title="`${verb}：${data.condition.name}`"
              secondary :next="isEnabled ? '停用后不再监视；已进入值守的报警照常处置。' : '对此后的数据恢复监视。'" :extra-body="{ version: data.condition.version }"
              @done="load.reload()" />
          </div>
        </header>
        <section class="card">
          <h2 class="gap-below">条件</h2>
          <ol class="levels">
            <li v-for="(say, at) in data.condition.ruleSay.split('。')" :key="at">
              {{ plainText(say) }}；按解除值判断，持续 {{ data.rule.levels[at]?.clearMinutes ?? 0 }} 分钟不再满足该条件后，解除本级报警
            </li>
          </ol>
          <p class="hint">
            {{ data.rule.repeat ? `未解除时每${data.rule.repeat.everyMinutes}分钟重复报警一次，最多${data.rule.repeat.most}次` : '触发后不重复' }} ·
            {{ data.rule.schedule ? `监视时段 ${data.rule.schedule.from.slice(0, 5)} 至 ${data.rule.schedule.to.slice(0, 5)}` : '全天监视' }}
          </p>
          <p v-if="data.outletNames.length" class="hint">点名：{{ data.outletNames.map(plainText).join('；') }}</p>
        </section>
        <el-radio-group v-model="view" size="small" aria-label="监视内容">
          <el-radio-button value="standings">当前状态</el-radio-button>
          <el-radio-button value="steps">触发和解除</el-radio-button>
          <el-radio-button value="changes">修改记录</el-radio-button>
        </el-radio-group>
        <div v-if="view === 'standings'" class="list">
          <ListPage :name="`alarm-standings-${id}`" title="当前状态" path="/api/alarm-conditions/standings" :initial="{ conditionId: id }" search-for="企业、排放口"
            :row-path="row => `/outlets/${row.outletId}/verdicts`" :shows="['enterpriseName', 'outletName', 'levelName', 'raisedAt', 'say']"
            :empty="{ title: '尚未监视到数据', detail: '设置或修改后，随着数据到达，每个排放口的状态在此显示。' }" />
        </div>
        <div v-else-if="view === 'steps'" class="list">
          <ListPage :name="`alarm-steps-${id}`" title="触发和解除" path="/api/alarm-conditions/steps" :initial="{ conditionId: id }" search-for="企业、排放口"
            :row-path="row => `/outlets/${row.outletId}/verdicts`" :shows="['at', 'kind', 'levelName', 'enterpriseName', 'outletName', 'say']"
            :looks="{ at: { minWidth: 140 } }" :empty="{ title: '尚未触发', detail: '触发、升级、重复、降级和解除均在此记录。' }">
            <template #cell-levelName="{ row }"><StateTag v-bind="levelWord(row)" /></template>
          </ListPage>
        </div>
        <section v-else class="card">
          <h2 class="gap-below">修改记录</h2>
          <article v-for="change in data.changes" :key="change.at" class="change">
            <p><DateTimeText :value="change.at" /> {{ plainText(change.by) }}（{{ plainText(change.post) }}）：{{ plainText(change.reason) }}</p>
            <p v-if="change.beforeSay" class="hint">修改前：{{ plainText(change.beforeSay) }}</p>
            <p class="hint">{{ change.beforeSay ? '修改后' : '设置为' }}：{{ plainText(change.afterSay) }}</p>
          </article>
        </section>
      </div>
    </template>
  </LoadState>
</template>

<style scoped>
.levels { margin: 0 0 var(--gap-2); padding-left: 1.4em; line-height: 1.8; }
.list { display: flex; min-height: 480px; }
.change { padding: var(--gap-2) 0; border-top: 1px solid var(--line); }
.change:first-of-type { border-top: none; }
</style>
