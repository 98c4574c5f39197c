<script setup lang="ts">
import { computed, ref } from 'vue'
import { get } from '@/api/client'
import { useSession } from '@/frame/session'
import LoadState from '@/ui/LoadState.vue'
import StateTag from '@/ui/StateTag.vue'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import ConfirmRules from './ConfirmRules.vue'
import RuleContent from './RuleContent.vue'
import { confirmWord, isSetting, ruleStates } from './rule'

/** Lists the few rules that an exceedance case depends on, each with its content, so that they can be confirmed together. */
const session = useSession()
const load = useLoad(async () => Promise.all((await get('/api/rules/needed')).map(rule => get(`/api/rules/${rule.digest}`))))
useLive('rules', () => void load.reload())
const waitingRules = computed(() => load.data.value?.map(file => file.rule).filter(rule => rule.state === 'waiting') ?? [])
const confirming = ref<InstanceType<typeof ConfirmRules>>()
</script>

<template>
  <LoadState :load="load">
    <template #default="{ data }">
      <div class="needed">
        <header class="card head">
          <div>
            <h1>办案前要确认的规则</h1>
            <p v-if="waitingRules.length" class="hint">
              本单位的超标案件依据以下 {{ data.length }} 项规则，还有 {{ waitingRules.length }} 项须由法制审核人员确认，之后方可制作事先告知书。
              排放标准确认前，超标督办单暂缓下发。
            </p>
            <p v-else class="hint">均已确认，超标案件可告知。今后如接入执行其他标准的排放口，此处可能再增加。</p>
          </div>
          <el-button v-if="waitingRules.length && session.may('confirmRules')" type="primary"
            @click="confirming?.begin(waitingRules, load.reload)">{{ confirmWord(waitingRules) }} {{ waitingRules.length }} 条</el-button>
        </header>
        <section v-for="{ rule, text, changed, checked } in data" :key="rule.digest" class="card">
          <h2><RouterLink :to="`/rules/${rule.digest}`">{{ rule.title }}</RouterLink> <StateTag v-bind="ruleStates[rule.state]" /></h2>
          <p v-if="isSetting(rule)" class="hint source gap-below">此项为系统设置，无原文可供核对。请阅读，如本单位同意按此办理，请予确认。</p>
          <p v-else class="hint source gap-below">请对照原文：{{ rule.issuer }} · {{ rule.document }} · {{ rule.clause }}</p>
          <p v-if="checked && !isSetting(rule)" class="hint source gap-below">{{ checked }}</p>
          <p v-if="rule.kind === 'limits' && rule.state === 'waiting'" class="hint source gap-below">
            请同时核对有无修改单或新版本。限值已有变化时，请先在<RouterLink to="/local-rules">本地规则</RouterLink>导入，再确认。
          </p>
          <el-alert v-if="changed" type="warning" :title="changed" :closable="false" />
          <RuleContent v-if="rule.state === 'waiting'" :text="text" />
        </section>
      </div>
      <ConfirmRules ref="confirming" />
    </template>
  </LoadState>
</template>

<style scoped>
.needed { display: flex; flex-direction: column; gap: var(--gap-4); max-width: 1180px; }
.head { display: flex; justify-content: space-between; align-items: flex-start; gap: var(--gap-3); }
</style>
