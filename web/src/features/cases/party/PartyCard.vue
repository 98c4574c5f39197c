<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { get } from '@/api/client'
import StateTag from '@/ui/StateTag.vue'
import { useLoad } from '@/ui/useLoad'
import { plainText } from '@/ui/format'
import { caseStates, type CaseFileView } from '../ordinary/case'
import { kindOf } from '../ordinary/party'
import CorrectParty from './CorrectParty.vue'
import FileResponsible from './FileResponsible.vue'

/** On the page of a case, shows a party that is unconfirmed or awaits a head's approval, and lists the linked cases of the firm and its responsible persons. */
const props = defineProps<{ file: CaseFileView }>()
const emit = defineEmits<{ done: [] }>()
const load = useLoad(() => get(`/api/cases/${props.file.case.id}/linked`))
watch(() => props.file.case.version, () => void load.reload())
const party = computed(() => props.file.case.party)
const may = (act: string) => props.file.next.some(next => next.act === act && !next.blocked)
const isUnconfirmed = computed(() => !party.value.form && !props.file.case.decision && !props.file.daily && !!props.file.goal)
const [isCorrectOpen, isFilingOpen] = [ref(false), ref(false)]
</script>

<template>
  <section v-if="file.partyChange" class="card note" aria-label="更正当事人">
    <p>
      <b>更正当事人，等待局领导审批。</b>{{ plainText(file.partyChange.byName) }}申请更正为{{ kindOf(file.partyChange.party) }}
      {{ plainText(file.partyChange.party.described) }}。依据：{{ plainText(file.partyChange.reason) }}
    </p>
  </section>
  <section v-else-if="isUnconfirmed" class="card note" aria-label="当事人类别">
    <p><b>当事人类别待确认。</b>现在按{{ party.kind === 'person' ? '公民' : '法人或者其他组织' }}办理，该类别根据档案或笔录推定；类别决定听证门槛和文书写法。</p>
    <el-button v-if="may('correctParty')" size="small" @click="isCorrectOpen = true">确认类别</el-button>
  </section>
  <section v-if="party.post || load.data.value?.cases.length || load.data.value?.provided.length" class="card in-column-close small-text" aria-label="双罚">
    <h2>单位和责任人员（双罚）</h2>
    <p v-if="party.post">{{ plainText(party.name) }}作为{{ plainText(party.post.firm + party.post.position) }}承担责任，罚款幅度、告知、听证和决定均针对其本人。</p>
    <p v-for="line in load.data.value?.provided" :key="line" class="hint">{{ line }}。</p>
    <ul v-if="load.data.value?.cases.length" class="unmarked">
      <li v-for="one in load.data.value.cases" :key="one.id">
        <RouterLink :to="`/cases/${one.id}`"><b>{{ plainText(one.party) }}</b>（{{ plainText(one.position ?? '单位') }}）{{ one.number }}</RouterLink>
        <StateTag v-bind="caseStates[one.state]" />
        <span class="hint">{{ [one.basis, one.penalty].filter(Boolean).join('；') }}</span>
        <b v-if="one.fell && !one.position" class="bad fault">单位的案件未作出处罚，请核对本案是否仍成立</b>
      </li>
    </ul>
    <p v-if="load.data.value?.whyNot">不处罚责任人员的理由（{{ load.data.value.whyNot.byName }}）：{{ plainText(load.data.value.whyNot.reason) }}</p>
    <p v-if="may('fileResponsible')"><el-button size="small" @click="isFilingOpen = true">对责任人员立案</el-button></p>
  </section>
  <CorrectParty v-if="isUnconfirmed" v-model:open="isCorrectOpen" :file="file" @done="emit('done')" />
  <FileResponsible v-if="may('fileResponsible')" v-model:open="isFilingOpen" :file="file" @done="emit('done')" />
</template>

<style scoped>
.note { display: flex; justify-content: space-between; align-items: center; gap: var(--gap-3); border-left: 3px solid var(--near); font-size: 13px; }
li { display: flex; flex-wrap: wrap; align-items: center; gap: var(--gap-3); padding: 4px 0; }
</style>
