<script setup lang="ts">
import { computed } from 'vue'
import { dayText, plainText } from '@/ui/format'
import { originOf, roleWords, type CaseFileView } from './case'
import { kindOf, partyWords } from './party'
import { several, titled } from './violations'

/** Party, facts, origin and people: everything taken over from the clue and the inspection. */
const props = defineProps<{ file: CaseFileView }>()
const words = computed(() => props.file.case.party.form ? partyWords[props.file.case.party.form] : undefined)
</script>

<template>
  <dl class="facts">
    <div><dt>当事人</dt><dd>{{ plainText(file.case.party.name) }}</dd></div>
    <div><dt>类别</dt><dd>{{ kindOf(file.case.party) }}</dd></div>
    <template v-if="file.case.party.kind === 'organisation'">
      <div><dt>统一社会信用代码</dt><dd class="code">{{ file.case.party.creditCode ?? '无' }}</dd></div>
      <div><dt>{{ words?.representative ?? '法定代表人' }}</dt><dd>{{ file.case.party.legalRepresentative || '未登记' }}</dd></div>
      <div v-if="file.case.party.operatorNumber"><dt>经营者身份证件号码</dt><dd class="code">{{ file.case.party.operatorNumber }}</dd></div>
    </template>
    <div v-else><dt>身份证件号码</dt><dd class="code">{{ file.case.party.creditCode ?? '未登记' }}</dd></div>
    <div v-if="file.case.party.post"><dt>单位及职务</dt><dd>{{ plainText(file.case.party.post.firm + file.case.party.post.position) }}</dd></div>
    <div><dt>{{ words?.address ?? '地址' }}</dt><dd>{{ plainText(file.case.party.address) || '未登记' }}</dd></div>
    <template v-for="one in file.violations" :key="one.number">
      <div :class="{ first: several(file) }"><dt>{{ titled('案由', file, one.number) }}</dt><dd>{{ one.causeName }}</dd></div>
      <div><dt>违法行为起止</dt><dd>{{ dayText(one.actFrom) }} 至 {{ dayText(one.actTo) }}</dd></div>
      <div><dt>发现日期</dt><dd>{{ dayText(one.foundOn) }}<template v-if="one.number === 1">（{{ file.sourceWord }}）</template></dd></div>
      <div><dt>违法地点</dt><dd>{{ plainText(one.place) }}</dd></div>
      <div class="wide whole-row"><dt>违法事实</dt><dd class="text written">{{ plainText(one.facts) }}</dd></div>
    </template>
    <div class="wide whole-row"><dt>来源</dt><dd class="ways in-row-wide">
      <RouterLink :to="originOf(file)">{{ file.originalId ? '原案' : file.firmCaseId ? '关联案件，线索' : '线索' }} {{ file.case.clueNumber }}</RouterLink>
      <RouterLink v-if="file.case.inspectionId" :to="`/inspections/${file.case.inspectionId}`">现场检查笔录</RouterLink>
      <RouterLink v-if="file.case.orderId" :to="`/orders/${file.case.orderId}`">电子督办</RouterLink>
      <RouterLink v-if="file.case.enterpriseId" :to="`/sources/${file.case.enterpriseId}`">企业档案</RouterLink>
    </dd></div>
    <div class="wide whole-row">
      <dt>办理人员</dt>
      <dd>
        <span v-for="role in file.case.roles" :key="role.personId + role.role" class="role">
          {{ roleWords[role.role] }}：{{ role.name }}<small v-if="role.certificate">{{ role.certificate }}</small>
        </span>
      </dd>
    </div>
  </dl>
</template>

<style scoped>
.facts { display: grid; grid-template-columns: repeat(auto-fit, minmax(260px, 1fr)); gap: var(--gap-3) var(--gap-4); margin: 0; }
dt { font-size: 12px; }
.first { grid-column-start: 1; }
.role { display: inline-block; margin-right: var(--gap-4); }
</style>
