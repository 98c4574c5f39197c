<script setup lang="ts">
import { useSession } from '@/frame/session'
import RequestButton from '@/ui/RequestButton.vue'
import ListPage from '@/ui/ListPage.vue'
import { isoText } from '@/ui/format'

/** List of the findings of third parties and their outcomes. A third party sees only its own findings. */
const isThirdParty = useSession().may('reportFindings')
const empty = isThirdParty
  ? { title: '尚未上报问题', detail: '巡查、走航或检测中发现的问题在此上报。生态环境局登记为线索并核实，办理结果在此显示。' }
  : { title: '第三方机构尚未上报问题', detail: '由安全管理员为已登记的机构开设“第三方机构”账号。机构上报的问题自动登记为线索，不计为检查。', from: '/third-parties' }
</script>

<template>
  <ListPage name="third-party-findings" path="/api/third-party-findings" search-for="单位、问题" :initial="{ bodyId: '' }"
    :looks="{ bodyName: { hidden: isThirdParty } }" :row-path="row => `/third-party-findings/${row.id}`" :empty="empty">
    <template #filters="{ filter }"><el-tag v-if="filter.bodyId" closable @close="filter.bodyId = ''">按机构筛选</el-tag></template>
    <template #actions="{ reload }">
      <RequestButton path="/api/third-party-findings" word="上报问题" permission="reportFindings" next="登记为线索，由执法人员核实。" :initial="() => ({ foundAt: isoText() })"
        @done="reload" />
    </template>
  </ListPage>
</template>
