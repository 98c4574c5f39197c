<script setup lang="ts">
import { computed } from 'vue'
import { useRoute } from 'vue-router'
import { call, get } from '@/api/client'
import { words } from '@/api/words'
import { useSession } from '@/frame/session'
import WorkflowPage from '@/ui/WorkflowPage.vue'
import LoadState from '@/ui/LoadState.vue'
import PhoneNumber from '@/ui/PhoneNumber.vue'
import { useLoad } from '@/ui/useLoad'
import { dayText, plainText, today } from '@/ui/format'

const id = String(useRoute().params.id)
const isOfficial = useSession().may('readCases')
const customers = useLoad(async () => (isOfficial ? get(`/api/third-parties/${id}/customers`) : []))
/** The models with hits at several of the body's customers, which suggests a practice of the body rather than a fault of one plant. */
const sharedModels = computed(() => {
  const all = (customers.data.value ?? []).flatMap(firm => firm.hits.map(hit => hit.model))
  return [...new Set(all)].map(model => ({ model, firms: all.filter(one => one === model).length }))
    .filter(one => one.firms > 1).sort((a, b) => b.firms - a.firms)
})
</script>

<template>
  <WorkflowPage :path="`/api/third-parties/${id}`" topic="third-parties" :title="body => body.name" :subtitle="body => body.services"
    :state="body => words.ThirdPartyState[body.state]" :initial="(body, act) => act === 'edit' ? { ...body } : {}"
    :facts="body => [['统一社会信用代码', body.creditCode], ['负责人', body.person], ['资质证书编号', body.qualification],
      ['资质有效期至', body.qualifiedUntil && `${body.qualifiedUntil}${body.qualifiedUntil < today() ? '，已过期' : ''}`],
      ['授权签字人和技术人员', body.staff], ['禁入事由', body.barredFor], ['禁入至', body.barredUntil]]">
    <template #default="{ thing }">
      <p v-if="thing.phone" class="gap-above">
        电话 <PhoneNumber :phone="thing.phone" :show="async reason => (await call('POST', `/api/third-parties/${id}/contact`, { reason })).phone" />
      </p>
      <p v-if="isOfficial" class="ways">
        <RouterLink :to="`/third-party-findings?bodyId=${id}`">该机构上报的问题</RouterLink>
        <RouterLink :to="`/manual-results?q=${encodeURIComponent(thing.name)}`">该机构出具的监测结果</RouterLink>
      </p>
      <h3 v-if="isOfficial" class="subheading">服务的企业</h3>
      <LoadState v-if="isOfficial" :load="customers" :rows="3">
        <template #default="{ data }">
          <p v-if="!data.length" class="hint">企业档案中尚未选用该机构。</p>
          <p v-else class="hint">共 {{ data.length }} 家，其中 {{ data.filter(firm => firm.deeds.length).length }} 家近两年受过处罚或经核实超标。</p>
          <div v-if="sharedModels.length" class="shared">
            <span class="hint">近期多家客户共有的数据异常（仅为线索，非违法结论）</span>
            <span v-for="one in sharedModels.slice(0, 5)" :key="one.model">{{ one.model }} <b>{{ one.firms }}</b> 家</span>
          </div>
          <table v-if="data.length" class="ruled">
            <thead><tr><th>企业</th><th>服务</th><th>近两年处罚和超标</th><th>近期数据异常</th></tr></thead>
            <tbody>
              <tr v-for="firm in data" :key="firm.id">
                <td><RouterLink :to="`/sources/${firm.id}`">{{ plainText(firm.name) }}</RouterLink></td>
                <td>{{ firm.service }}</td>
                <td>
                  <details v-if="firm.deeds.length">
                    <summary class="fault">{{ firm.deeds.length }} 次</summary>
                    <RouterLink v-for="deed in firm.deeds" :key="deed.path" :to="deed.path">{{ dayText(deed.on) }} {{ plainText(deed.what) }}</RouterLink>
                  </details>
                  <span v-else class="hint">无</span>
                </td>
                <td>
                  <details v-if="firm.hits.length">
                    <summary>{{ firm.hits.length }} 类，{{ firm.hits.reduce((sum, hit) => sum + hit.count, 0) }} 项</summary>
                    <RouterLink v-for="hit in firm.hits" :key="hit.path" :to="hit.path">{{ hit.model }} {{ hit.count }} 项</RouterLink>
                  </details>
                  <span v-else class="hint">无</span>
                </td>
              </tr>
            </tbody>
          </table>
        </template>
      </LoadState>
    </template>
  </WorkflowPage>
</template>

<style scoped>
details a { display: block; }
.shared, .ways { display: flex; flex-wrap: wrap; gap: 2px var(--gap-4); margin: var(--gap-3) 0; } .shared .hint { width: 100%; }
</style>
