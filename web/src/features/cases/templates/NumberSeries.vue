<script setup lang="ts">
import { ref, shallowRef } from 'vue'
import { get } from '@/api/client'
import type { Schemas } from '@/api/served'
import PageTitle from '@/frame/PageTitle.vue'
import { useSession } from '@/frame/session'
import ListLead from '@/ui/list/ListLead.vue'
import RequestForm from '@/ui/RequestForm.vue'
import LoadState from '@/ui/LoadState.vue'
import StateTag from '@/ui/StateTag.vue'
import { useLoad } from '@/ui/useLoad'

type Series = Schemas['NumberSeriesSeries']

/** Lists the agency's number series for this year, each with its latest number, any missing numbers, and its format. */
const session = useSession()
const load = useLoad(() => get('/api/paper-numbers/series'))
const open = ref(false)
const editedSeries = shallowRef<Series>()
const editSeries = (one: Series) => { [editedSeries.value, open.value] = [one, true] }
</script>

<template>
  <LoadState :load="load">
    <template #default="{ data }">
      <PageTitle />
      <ListLead class="bare" :says="data.some(one => one.missing) ? `${data.filter(one => one.missing).length} 种文号有缺号，请核对。` : '今年的文号均连续，无缺号。'">
        每种文号每年连续编号，接在<RouterLink to="/opening/agency?field=numbers">启用本系统以前已用的文号</RouterLink>之后。修改格式仅影响此后的文书，序号继续顺延。
      </ListLead>
      <div class="card rolls gap-above">
        <table class="ruled">
          <thead>
            <tr><th scope="col">文书</th><th scope="col">下一个文号</th><th scope="col">今年已编</th><th scope="col">其中作废</th><th scope="col">连号</th></tr>
          </thead>
          <tbody>
            <tr v-for="one in data" :key="one.kind">
              <td><RouterLink :to="{ path: '/paper-numbers', query: { kind: one.kind } }">{{ one.papers }}</RouterLink></td>
              <td>{{ one.next }} <button v-if="session.may('legalReview')" type="button" class="as-link" @click="editSeries(one)">修改</button></td>
              <td>{{ one.last }}</td>
              <td>{{ one.cancelled }}</td>
              <td><StateTag v-if="one.missing" :word="`缺 ${one.missing} 个`" tone="bad" /><template v-else>{{ one.last ? '暂无缺号' : '尚未编号' }}</template></td>
            </tr>
          </tbody>
        </table>
      </div>
      <RequestForm v-if="editedSeries" v-model:open="open" path="/api/paper-numbers/series" :title="`${editedSeries.papers}的文号`" verb="保存"
        :initial="{ lead: editedSeries.lead, padded: editedSeries.padded }" :extra-body="{ kind: editedSeries.kind }" @done="load.reload()" />
    </template>
  </LoadState>
</template>
