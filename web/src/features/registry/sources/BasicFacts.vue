<script setup lang="ts">
import { plainText } from '@/ui/format'
import { datumWord, enterpriseStates, type Source } from './source'

/** When `firm` is false, the codes, permit and industry are shown only if somebody entered them. */
defineProps<{ source: Source, firm: boolean }>()
</script>

<template>
  <dl class="term-list">
    <template v-if="source.formerNames.length">
      <dt>曾用名</dt>
      <dd>{{ source.formerNames.map(plainText).join('、') }}</dd>
    </template>
    <template v-if="source.legalName">
      <dt>营业执照名称</dt>
      <dd>{{ plainText(source.legalName) }}</dd>
    </template>
    <template v-if="firm || source.creditCode">
      <dt>统一社会信用代码</dt>
      <dd class="code">{{ source.creditCode ?? (source.creditCodeUnknown ? '未登记' : '无代码') }}</dd>
    </template>
    <template v-if="firm || source.permitNo">
      <dt>排污许可证编号</dt>
      <dd class="code">{{ source.permitNo ?? '无' }}</dd>
    </template>
    <dt>区划</dt>
    <dd>{{ source.divisionName }} <span class="code">{{ source.division }}</span></dd>
    <template v-if="firm || source.industry">
      <dt>行业</dt>
      <dd>{{ source.industryName }} <span class="code">{{ source.industry }}</span></dd>
    </template>
    <template v-if="firm || source.state !== 'operating'">
      <dt>生产状态</dt>
      <dd>{{ enterpriseStates[source.state]?.word }}</dd>
    </template>
    <dt>地址</dt>
    <dd>{{ plainText(source.address) || '未登记' }}</dd>
    <dt>坐标</dt>
    <dd>
      <template v-if="source.longitude != null">{{ source.longitude }}，{{
          source.latitude
        }}（CGCS2000<template v-if="source.datum === 'gcj02' || source.datum === 'bd09'">，由{{ datumWord[source.datum] }}换算</template>
        <template v-else-if="source.datum === 'unknown'">，录入时未注明坐标系</template>）</template>
      <template v-else>未登记</template>
    </dd>
    <dt>标签</dt>
    <dd>{{ source.tags.map(plainText).join('、') || '无' }}</dd>
    <dt>备注</dt>
    <dd>{{ plainText(source.note) || '无' }}</dd>
  </dl>
</template>
